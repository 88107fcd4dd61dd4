package io.myriad.apiserver.http.transport;

import java.util.concurrent.atomic.AtomicReference;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.AttributeKey;
import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.share.CpuClock;
import io.myriad.apiserver.share.RequestContext;

/**
 * The first handler of a connection. It charges the handshake, decoding, encryption and sent bytes to the sender of the
 * connection's latest request. Costs before the first request wait for it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // writes are passed on with their promises
final class ClientConnection extends ChannelDuplexHandler {
    private static final AttributeKey<ClientConnection> KEY = AttributeKey.valueOf(ClientConnection.class, "client");

    private final ConnectionSlots.Slot slot;
    private final AtomicReference<@Nullable RequestContext> payer = new AtomicReference<>();
    /** These fields are confined to the event loop. */
    private boolean timing;
    private long unpaidNanos;
    private long unpaidBytes;

    ClientConnection(ConnectionSlots.Slot slot) {
        this.slot = slot;
    }

    /** Returns the state of a connection; null before it has been accepted. */
    static @Nullable ClientConnection of(Channel connection) {
        return connection.attr(KEY).get();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        ctx.channel().attr(KEY).set(this);
    }

    /**
     * Records an authenticated request. Thread-safe.
     *
     * @param essential whether its user may use the reserve of connections
     * @return false if the connection belongs to the reserve, and its user does not
     */
    boolean serves(RequestContext request, boolean essential) {
        payer.set(request);
        return slot.claim(essential);
    }

    /** Returns the context of the latest request; null before the first. Thread-safe. */
    @Nullable
    RequestContext latestRequest() {
        return payer.get();
    }

    boolean isEssential() { return slot.isEssential(); }

    /** Returns the handler that times flushes. It belongs behind the TLS handler, which encrypts when it is flushed. */
    ChannelHandler flushTimer() {
        return new ChannelOutboundHandlerAdapter() {
            @Override
            public void flush(ChannelHandlerContext ctx) {
                timed(ctx::flush);
            }
        };
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        timed(() -> ctx.fireChannelRead(message));
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        if (message instanceof ByteBuf bytes) {
            unpaidBytes += bytes.readableBytes();
        }
        ctx.write(message, promise);
    }

    private void timed(Runnable work) {
        if (timing) {
            work.run();
            return;
        }
        timing = true;
        long start = CpuClock.nanos();
        try {
            work.run();
        } finally {
            timing = false;
            unpaidNanos += CpuClock.nanos() - start;
            RequestContext request = payer.get();
            if (request != null) {
                request.chargeTransfer(unpaidNanos, unpaidBytes);
                unpaidNanos = 0;
                unpaidBytes = 0;
            }
        }
    }
}
