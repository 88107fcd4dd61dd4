/** HTTP/2 over TLS to one server, on Netty. Which server, and what follows from a failure, is decided in {@code client}. */
@NullMarked
package io.myriad.control.http;

import org.jspecify.annotations.NullMarked;
