/** A matrix of requests, objects and encodings, whose cost is compared between two API servers. */
@NullMarked
package io.myriad.bench.matrix;

import org.jspecify.annotations.NullMarked;
