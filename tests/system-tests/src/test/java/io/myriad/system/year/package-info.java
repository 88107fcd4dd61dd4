/** A year of operation for each installation: upgrade, growth, rotations, losses and restores, under a strict client. */
@NullMarked
package io.myriad.system.year;

import org.jspecify.annotations.NullMarked;
