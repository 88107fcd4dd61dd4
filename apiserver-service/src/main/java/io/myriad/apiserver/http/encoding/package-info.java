/** Content negotiation, decoding of request bodies, and encoding of objects, lists and tables. */
@NullMarked
package io.myriad.apiserver.http.encoding;

import org.jspecify.annotations.NullMarked;
