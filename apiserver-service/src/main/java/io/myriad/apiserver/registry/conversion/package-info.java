/** Conversions between the stored and the served versions of a kind. */
@NullMarked
package io.myriad.apiserver.registry.conversion;

import org.jspecify.annotations.NullMarked;
