/** The commands that change the store as a whole: recovering it without a quorum, and finalizing its upgrade. */
@NullMarked
package io.myriad.cli.store;

import org.jspecify.annotations.NullMarked;
