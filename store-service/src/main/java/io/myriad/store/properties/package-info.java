/**
 * The configuration properties below {@code myriad.store}. Each component is named like the flag that sets it;
 * defaults and descriptions are in {@code flags.txt}. The records validate single values and related pairs.
 */
@NullMarked
package io.myriad.store.properties;

import org.jspecify.annotations.NullMarked;
