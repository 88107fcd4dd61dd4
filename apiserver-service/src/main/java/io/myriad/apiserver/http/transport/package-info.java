/** Connections: the listener, TLS, the Netty pipelines of HTTP/1.1 and HTTP/2, and the in-process transport. */
@NullMarked
package io.myriad.apiserver.http.transport;

import org.jspecify.annotations.NullMarked;
