/** Streams of JSON documents, as in the files that users pass to commands. */
@NullMarked
package io.myriad.api.codec.document;

import org.jspecify.annotations.NullMarked;
