package io.myriad.store;

import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;

/** A TLS context whose certificates can change. Existing connections keep theirs. */
final class ReloadedTls extends SslContext {
    private final Supplier<SslContext> current;

    /** @param current the context for the next connection */
    ReloadedTls(Supplier<SslContext> current) {
        this.current = current;
    }

    @Override
    public boolean isClient() { return current.get().isClient(); }

    @Override
    public List<String> cipherSuites() {
        return current.get().cipherSuites();
    }

    @Override
    public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return current.get().applicationProtocolNegotiator();
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator memory) {
        return current.get().newEngine(memory);
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator memory, String peerHost, int peerPort) {
        return current.get().newEngine(memory, peerHost, peerPort);
    }

    @Override
    protected SslHandler newHandler(ByteBufAllocator memory, boolean startTls) {
        return current.get().newHandler(memory);
    }

    @Override
    protected SslHandler newHandler(ByteBufAllocator memory, String peerHost, int peerPort, boolean startTls) {
        return current.get().newHandler(memory, peerHost, peerPort);
    }

    @Override
    public SSLSessionContext sessionContext() {
        return current.get().sessionContext();
    }
}
