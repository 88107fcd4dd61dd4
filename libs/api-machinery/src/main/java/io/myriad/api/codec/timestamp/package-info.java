/**
 * Fast paths for the writes that change only timestamps, which are most writes of a large cluster. They edit an encoded
 * object without decoding it.
 */
@NullMarked
package io.myriad.api.codec.timestamp;

import org.jspecify.annotations.NullMarked;
