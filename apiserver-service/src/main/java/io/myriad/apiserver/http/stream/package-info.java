/** Streamed bodies: response streams over HTTP/1.1, HTTP/2 and WebSockets, pooled chunks, and client input. */
@NullMarked
package io.myriad.apiserver.http.stream;

import org.jspecify.annotations.NullMarked;
