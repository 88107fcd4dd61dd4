/** The steps of losses, drains and upgrades, on any {@link io.myriad.whatif.change.Simulator}. No I/O. */
@NullMarked
package io.myriad.whatif.change;

import org.jspecify.annotations.NullMarked;
