/** Checks encoded objects without decoding them. */
@NullMarked
package io.myriad.api.codec.check;

import org.jspecify.annotations.NullMarked;
