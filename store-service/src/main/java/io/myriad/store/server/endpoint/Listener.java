package io.myriad.store.server.endpoint;

import java.nio.charset.StandardCharsets;
import java.util.List;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

import io.myriad.store.grpc.GrpcServer;

/**
 * Serves gRPC and HTTP/1.1 on one port, with TLS, without, or both. The first bytes of a connection tell the protocol:
 * HTTP/2 starts with its preface.
 */
final class Listener extends ChannelInitializer<Channel> {

    private static final byte[] HTTP2_PREFACE = "PRI * HTTP/2.0".getBytes(StandardCharsets.US_ASCII);

    private final GrpcEndpoint.Listen listen;
    private final GrpcServer grpc;
    private final HttpEndpoint http;
    private final ClientConnections connections;

    Listener(GrpcEndpoint.Listen listen, GrpcServer grpc, HttpEndpoint http, ClientConnections connections) {
        this.listen = listen;
        this.grpc = grpc;
        this.http = http;
        this.connections = connections;
    }

    @Override
    protected void initChannel(Channel channel) {
        if (!connections.admit(channel)) {
            return;
        }
        SslContext ssl = listen.ssl();
        if (ssl != null) {
            channel.pipeline()
                    .addLast(listen.plaintextToo() ? new OptionalSslHandler(ssl) : ssl.newHandler(channel.alloc()));
        }
        if (listen.hasGrpc()) {
            channel.pipeline().addLast(new FirstBytes());
        } else {
            http.addTo(channel.pipeline(), listen.serving() == GrpcEndpoint.Serving.HTTP);
        }
    }

    /** Detects the protocol from the first bytes and replaces itself by that protocol's handlers. */
    private final class FirstBytes extends ByteToMessageDecoder {
        private @Nullable Future<?> greeting;

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            greeting = connections.closeAfter(context.channel(), connections.limits().greetingMillis());
        }

        @Override
        protected void handlerRemoved0(ChannelHandlerContext context) {
            if (greeting != null) {
                greeting.cancel(false);
            }
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            int compared = Math.min(in.readableBytes(), HTTP2_PREFACE.length);
            for (int i = 0; i < compared; i++) {
                if (in.getByte(in.readerIndex() + i) != HTTP2_PREFACE[i]) {
                    if (listen.serving() == GrpcEndpoint.Serving.GRPC) {
                        context.close();
                    } else {
                        http.addAfter(context);
                        context.pipeline().remove(this);
                    }
                    return;
                }
            }
            if (compared == HTTP2_PREFACE.length) {
                grpc.addAfter(context);
                context.pipeline().addAfter(context.name(), null, connections.keepaliveHandler()).remove(this);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            // A failed handshake or a broken connection; nothing to report.
            context.close();
        }
    }
}
