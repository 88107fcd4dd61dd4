/** An HTTP/2 and TLS client for one server, on Netty. Server selection and failure handling are in {@code client}. */
@NullMarked
package io.myriad.control.http;

import org.jspecify.annotations.NullMarked;
