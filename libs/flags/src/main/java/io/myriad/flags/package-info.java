/**
 * The flags of a service: a table {@code flags.txt} with their names, types, defaults and help texts
 * ({@link io.myriad.flags.FlagTable}), the values that were set ({@link io.myriad.flags.Flags}), and their validation
 * ({@link io.myriad.flags.FlagValues}). The service starter publishes them as Spring properties.
 */
@NullMarked
package io.myriad.flags;

import org.jspecify.annotations.NullMarked;
