package io.myriad.apiserver.proxy;

import io.netty.handler.codec.http.HttpHeaders;

/**
 * Where a request is forwarded to.
 *
 * @param target the path and query at the backend
 * @param headers the API server's own headers, which replace a client's headers of the same names
 */
public record Route(Backend backend, RequestTarget target, HttpHeaders headers) {}
