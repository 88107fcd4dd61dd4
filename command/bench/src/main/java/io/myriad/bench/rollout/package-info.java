/** The load {@code rollout}: its applications and nodes, its measurements, and their comparison with kwokctl's. */
@NullMarked
package io.myriad.bench.rollout;

import org.jspecify.annotations.NullMarked;
