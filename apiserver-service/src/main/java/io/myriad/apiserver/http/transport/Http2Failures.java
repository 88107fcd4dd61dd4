package io.myriad.apiserver.http.transport;

import java.util.concurrent.TimeUnit;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;

/**
 * The last handler of an HTTP/2 connection: closes it after protocol errors or when the client floods it with control
 * frames. The codec sends GOAWAY, but would otherwise wait indefinitely for a client that does not read.
 */
final class Http2Failures extends ChannelInboundHandlerAdapter {
    private final HttpListener listener;
    private boolean failed;

    Http2Failures(HttpListener listener) {
        this.listener = listener;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (failed) {
            return;
        }
        failed = true;
        Http2Exception broken = Http2CodecUtil.getEmbeddedHttp2Exception(cause);
        listener.connectionFailed(broken == null ? cause : broken);
        Channel channel = ctx.channel();
        channel.config().setAutoRead(false);
        ctx.executor().schedule(() -> channel.unsafe().close(channel.voidPromise()), listener.limits().lingerMillis(),
                TimeUnit.MILLISECONDS);
    }
}
