/** Starts the clusters of upstream's programs with which {@code bench compare} compares Myriad. */
@NullMarked
package io.myriad.bench.peer;

import org.jspecify.annotations.NullMarked;
