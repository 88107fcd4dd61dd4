/**
 * The load generator of {@code myriad bench}. It is part of the CLI, not of {@code tests/benchmarks}, because users run
 * it against any cluster; the benchmarks are for developers and are not shipped.
 *
 * <p>It runs in a separate JVM with more memory than the command. The command uses only the classes that describe the
 * options: {@link io.myriad.cli.bench.Load}, {@link io.myriad.cli.bench.LoadOption} and
 * {@link io.myriad.cli.bench.Settings}; and {@link io.myriad.cli.bench.RolloutComparison}, which combines the results of
 * several such JVMs.
 */
@NullMarked
package io.myriad.cli.bench;

import org.jspecify.annotations.NullMarked;
