package io.myriad.apiserver.http.transport;

import java.net.SocketAddress;

import io.netty.handler.codec.http.HttpHeaders;

import io.myriad.apiserver.http.stream.ResponseWriter;

/** Discards the response to a request that has already been answered, and is handled only to be audited. */
record DiscardedResponse(SocketAddress remoteAddress) implements ResponseWriter {

    @Override
    public void closeConnectionGracefully() {}

    @Override
    public void respond(int code, HttpHeaders headers, byte[] answer, boolean withoutBody) {}
}
