/** Starts the processes of a benchmark and measures their resource usage. */
@NullMarked
package io.myriad.benchmarks.processes;

import org.jspecify.annotations.NullMarked;
