/**
 * The scale test: measures how fast a cluster reaches many nodes and pods, and its resource usage. {@code myriad bench}
 * measures the API server under load. The command is {@code tests/benchmarks/first-sizes}; its results are in
 * {@code docs/performance/cluster.md}.
 */
@NullMarked
package io.myriad.benchmarks.sizes;

import org.jspecify.annotations.NullMarked;
