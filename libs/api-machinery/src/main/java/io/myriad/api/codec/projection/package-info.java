/**
 * The fields of an encoded object that a reader needs, and the sharing of what is derived from them between objects.
 */
@NullMarked
package io.myriad.api.codec.projection;

import org.jspecify.annotations.NullMarked;
