/** Ranks zones or nodes by the damage of their loss, with the scheduler's core. No I/O. */
@NullMarked
package io.myriad.whatif.rank;

import org.jspecify.annotations.NullMarked;
