/**
 * The load generator of {@code myriad bench}. It is shipped with the command, because users run it against any cluster;
 * {@code tests/benchmarks} is for developers.
 *
 * <p>It runs in a separate JVM with more memory than the command. The command uses only the classes that describe the
 * options: {@link io.myriad.bench.Load}, {@link io.myriad.bench.LoadOption} and
 * {@link io.myriad.bench.Settings}; and {@link io.myriad.bench.rollout.RolloutComparison}, which combines the results
 * of several such JVMs.
 */
@NullMarked
package io.myriad.bench;

import org.jspecify.annotations.NullMarked;
