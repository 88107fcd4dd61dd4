package io.myriad.apiserver.http.transport;

import java.util.concurrent.TimeUnit;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Closes HTTP/1.1 connections that are idle for too long or send request headers too slowly. Placed before the codec;
 * {@link #requestStarted} and {@link #requestEnded} report the state of the current request.
 */
final class Http1Timeouts extends ChannelInboundHandlerAdapter {
    private final HttpListener listener;
    private boolean inHead;
    private boolean inRequest;
    private @Nullable Future<?> deadline;

    Http1Timeouts(HttpListener listener) {
        this.listener = listener;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        arm(ctx, listener.limits().idleTimeoutMillis());
    }

    private void arm(ChannelHandlerContext ctx, long millis) {
        disarm();
        deadline = ctx.executor().schedule(() -> {
            if (inHead) {
                listener.rejections().add(RejectionCounter.Reason.HEAD_TIMEOUT);
            }
            ctx.close();
        }, millis, TimeUnit.MILLISECONDS);
    }

    private void disarm() {
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (!inRequest && !inHead) {
            inHead = true;
            arm(ctx, listener.limits().headTimeoutMillis());
        }
        ctx.fireChannelRead(message);
    }

    /** Called when the request headers are complete. The body has its own timeout. */
    void requestStarted() {
        inHead = false;
        inRequest = true;
        disarm();
    }

    /** Shortens the idle timeout during shutdown, waiting only briefly for a request that may be in transit. */
    void stopping(ChannelHandlerContext ctx) {
        if (!inHead && !inRequest) {
            arm(ctx, listener.limits().lingerMillis());
        }
    }

    /** Called when the response has been written. */
    void requestEnded(ChannelHandlerContext ctx) {
        inRequest = false;
        arm(ctx, listener.limits().idleTimeoutMillis());
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        disarm();
    }
}
