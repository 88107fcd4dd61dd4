package io.myriad.apiserver.http.transport;

import java.util.concurrent.TimeUnit;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.DefaultHttp2PingFrame;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Detects dead HTTP/2 clients: pings the client of a quiet connection, and closes connections that stay silent or
 * have been idle for long.
 */
final class Http2KeepAlive extends ChannelInboundHandlerAdapter {
    private static final long PING_CONTENT = 0x6d797269_61640001L;

    private final HttpListener listener;
    private final HttpListener.Limits limits;
    private final Http2Connection connection;
    private long lastReadNanos = System.nanoTime();
    private long idleSinceNanos = System.nanoTime();
    private int lastStream;
    private boolean pinged;
    private @Nullable Future<?> check;

    Http2KeepAlive(HttpListener listener, Http2Connection connection) {
        this.listener = listener;
        this.limits = listener.limits();
        this.connection = connection;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        schedule(ctx, limits.keepAliveMillis());
    }

    private void schedule(ChannelHandlerContext ctx, long delayMillis) {
        check = ctx.executor().schedule(() -> check(ctx), delayMillis, TimeUnit.MILLISECONDS);
    }

    private void check(ChannelHandlerContext ctx) {
        long now = System.nanoTime();
        // Short requests begin and end between two checks, and show only in the stream ID.
        if (connection.numActiveStreams() > 0 || connection.remote().lastStreamCreated() != lastStream) {
            lastStream = connection.remote().lastStreamCreated();
            idleSinceNanos = now;
        } else if (now - idleSinceNanos > TimeUnit.MILLISECONDS.toNanos(limits.idleTimeoutMillis())) {
            listener.goAway(ctx.channel());
        }
        long silentMillis = TimeUnit.NANOSECONDS.toMillis(now - lastReadNanos);
        if (pinged && silentMillis >= limits.keepAliveTimeoutMillis()) {
            listener.rejections().add(RejectionCounter.Reason.SILENCE);
            ctx.channel().unsafe().close(ctx.channel().voidPromise());
            return;
        }
        if (!pinged && silentMillis >= limits.keepAliveMillis()) {
            pinged = true;
            ctx.writeAndFlush(new DefaultHttp2PingFrame(PING_CONTENT));
        }
        schedule(ctx, pinged ? limits.keepAliveMillis() : limits.keepAliveMillis() - silentMillis);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        lastReadNanos = System.nanoTime();
        pinged = false;
        ctx.fireChannelRead(message);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        lastReadNanos = System.nanoTime();
        pinged = false;
        ctx.fireChannelReadComplete();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        if (check != null) {
            check.cancel(false);
        }
    }
}
