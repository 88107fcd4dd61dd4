/**
 * The command line of every service: a table {@code flags.txt} with a line for each flag ({@link io.myriad.flags.FlagTable}), from which its help is made, and the values that were given
 * ({@link io.myriad.flags.Flags}). What the values mean is the services' own.
 */
@NullMarked
package io.myriad.flags;

import org.jspecify.annotations.NullMarked;
