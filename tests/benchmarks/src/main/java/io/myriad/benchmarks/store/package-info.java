/**
 * Benchmarks that compare the store with etcd.
 *
 * <p>The command is {@code tests/benchmarks/store}; its results are in {@code docs/performance/store.md}.
 */
@NullMarked
package io.myriad.benchmarks.store;

import org.jspecify.annotations.NullMarked;
