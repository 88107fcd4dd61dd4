/**
 * Benchmarks of the store's page file, such as page allocation in files of different sizes. The command is
 * {@code tests/benchmarks/page-allocator}.
 */
@NullMarked
package io.myriad.benchmarks.pages;

import org.jspecify.annotations.NullMarked;
