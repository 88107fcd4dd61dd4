/** {@code bench day}: what happens in a company's cluster after it is filled, and what its other clients notice. */
@NullMarked
package io.myriad.bench.day;

import org.jspecify.annotations.NullMarked;
