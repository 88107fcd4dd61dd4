package io.myriad.apiserver.http.transport;

import java.util.concurrent.TimeUnit;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.DefaultHttp2GoAwayFrame;
import io.netty.handler.codec.http2.DefaultHttp2PingFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2PingFrame;

/**
 * Closes an HTTP/2 connection without failing a request. The first GOAWAY still admits every stream, and is followed by
 * a PING. The final one waits for the acknowledgement, which shows that the client has read the first: Netty treats the
 * body of a request that crosses the final GOAWAY as an error of the whole connection.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write fails only if the connection is closed already
final class Http2GoAway extends ChannelInboundHandlerAdapter {
    private static final long PING_CONTENT = 0x6d797269_61640002L;
    /** The time for a client's other threads to send the requests for which they had already chosen the connection. */
    private static final long GRACE_MILLIS = 1_000;
    private static final long ACK_TIMEOUT_MILLIS = 30_000;

    private boolean acknowledged;

    private Http2GoAway() {}

    /** Starts closing a connection. May be called on any thread. */
    static void start(Channel connection) {
        connection.eventLoop().execute(() -> {
            if (connection.isActive()) {
                connection.pipeline().addLast(new Http2GoAway());
            }
        });
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        ctx.write(new DefaultHttp2GoAwayFrame(Http2Error.NO_ERROR).setExtraStreamIds(Integer.MAX_VALUE));
        ctx.writeAndFlush(new DefaultHttp2PingFrame(PING_CONTENT));
        ctx.executor().schedule(() -> {
            if (!acknowledged) {
                finish(ctx.channel());
            }
        }, ACK_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (!acknowledged && message instanceof Http2PingFrame ping && ping.ack() && ping.content() == PING_CONTENT) {
            acknowledged = true;
            ctx.executor().schedule(() -> finish(ctx.channel()), GRACE_MILLIS, TimeUnit.MILLISECONDS);
        } else {
            ctx.fireChannelRead(message);
        }
    }

    private static void finish(Channel connection) {
        connection.write(new DefaultHttp2GoAwayFrame(Http2Error.NO_ERROR));
        // The codec's close is graceful: the socket stays open until the last stream has ended.
        connection.close();
    }
}
