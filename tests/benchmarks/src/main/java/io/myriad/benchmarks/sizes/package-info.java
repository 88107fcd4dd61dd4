/**
 * First sizes: a cluster with many nodes and pods, how fast it gets there and what it costs. What its API server does under load is measured by {@code myriad bench}.
 * The command is {@code tests/benchmarks/first-sizes}; its figures are kept in {@code docs/performance/cluster.md}.
 */
@NullMarked
package io.myriad.benchmarks.sizes;

import org.jspecify.annotations.NullMarked;
