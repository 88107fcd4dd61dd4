/** Benchmarks, each with its own command. Comparisons with upstream's programs are made in the same run. */
@NullMarked
package io.myriad.benchmarks;

import org.jspecify.annotations.NullMarked;
