package io.myriad.hollow.server;

import java.nio.charset.StandardCharsets;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP response of a simulated pod on any port: a page that names the pod and echoes the request.
 *
 * @param node the pod's node
 */
record PodPage(String namespace, String pod, String node, String port) {

    String text(String method, String target) {
        return "pod: " + pod + "\nnamespace: " + namespace + "\nnode: " + node + "\nport: " + port + "\nrequest: "
                + method + " " + target + "\n";
    }

    /** An in-memory connection to the pod. Not thread-safe. */
    final class Connection {
        private final EmbeddedChannel server = new EmbeddedChannel(new HttpServerCodec(),
                new HttpServerKeepAliveHandler(), new HttpServerExpectContinueHandler(), new Handler());

        /** Feeds request bytes to the pod and returns its response bytes; empty until a request is complete. */
        byte[] answer(byte[] request) {
            if (!server.isOpen()) {
                return new byte[0];
            }
            server.writeInbound(Unpooled.wrappedBuffer(request));
            ByteBuf answer = Unpooled.buffer();
            for (ByteBuf piece = server.readOutbound(); piece != null; piece = server.readOutbound()) {
                answer.writeBytes(piece);
                piece.release();
            }
            return ByteBufUtil.getBytes(answer);
        }

        /** Whether the pod has closed the connection. */
        boolean isClosed() { return !server.isOpen(); }

        void close() {
            server.finishAndReleaseAll();
        }
    }

    /** Discards the request body and responds when it is complete. */
    private final class Handler extends SimpleChannelInboundHandler<HttpObject> {
        private @Nullable HttpRequest current;

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, HttpObject part) {
            if (part instanceof HttpRequest request) {
                current = request;
            }
            boolean valid = part.decoderResult().isSuccess();
            if (current != null && (part instanceof LastHttpContent || !valid)) {
                answer(ctx, current, valid);
                current = null;
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            ctx.close();
        }

        private void answer(ChannelHandlerContext ctx, HttpRequest request, boolean valid) {
            byte[] text = (valid ? text(request.method().name(), request.uri()) : "not an HTTP request\n")
                    .getBytes(StandardCharsets.UTF_8);
            boolean head = request.method().name().equals("HEAD");
            DefaultFullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1,
                    valid ? HttpResponseStatus.OK : HttpResponseStatus.BAD_REQUEST,
                    head ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(text));
            response.headers().set(HttpHeaderNames.CONTENT_TYPE, "text/plain; charset=utf-8")
                    .set(HttpHeaderNames.CONTENT_LENGTH, text.length);
            ctx.writeAndFlush(response).addListener(valid ? sent -> {} : ChannelFutureListener.CLOSE);
        }
    }
}
