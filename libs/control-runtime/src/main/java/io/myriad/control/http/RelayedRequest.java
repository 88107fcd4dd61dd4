package io.myriad.control.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.HttpResponseStatus;

import io.myriad.api.codec.JsonWriter;
import io.myriad.api.tree.JsonNodes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Sends a request of a {@link Relay} to the server, and then copies bytes in both directions. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes its channel, which closes the other one.
final class RelayedRequest {
    private static final int STATUS_LINE_BYTES_MAX = 4096;

    private final URI server;
    private final Network network;
    private final Supplier<Relay.Authentication> authentication;
    private final Channel client;
    private final HttpRequest request;
    private volatile boolean renewed;

    RelayedRequest(URI server, Network network, Supplier<Relay.Authentication> authentication, Channel client,
            HttpRequest request) {
        this.server = server;
        this.network = network;
        this.authentication = authentication;
        this.client = client;
        this.request = request;
    }

    /** Responds with a Status, and closes the connection. */
    static void refuse(Channel client, HttpResponseStatus status, String message) {
        byte[] body = JsonWriter.write(JsonNodes.FACTORY.objectNode().put("kind", "Status")
                .put("apiVersion", "v1").put("code", status.code()).put("message", message));
        String head = "HTTP/1.1 " + status + "\r\nconnection: close\r\ncontent-length: " + body.length + "\r\n\r\n";
        client.writeAndFlush(Unpooled.wrappedBuffer(head.getBytes(ISO_8859_1), body))
                .addListener(ChannelFutureListener.CLOSE);
    }

    /** Blocks for credentials and name resolution. */
    void send() {
        Relay.Authentication used = authentication.get();
        Dialer dialer;
        try {
            dialer = network.dialer(server, used.identity(), false);
        } catch (SSLException e) {
            refuse(client, HttpResponseStatus.BAD_GATEWAY, "cannot use the client's certificate: " + e.getMessage());
            return;
        }
        InetSocketAddress address = dialer.resolve();
        if (address.isUnresolved()) {
            refuse(client, HttpResponseStatus.BAD_GATEWAY, "lookup " + address.getHostString() + ": no such host");
            return;
        }
        StatusLineHandler response = new StatusLineHandler(dialer, used);
        dialer.connect(client.eventLoop(), address, upstream -> {
            client.closeFuture().addListener(closed -> upstream.close());
            if (dialer.isSecure()) {
                upstream.pipeline().addLast(dialer.tlsHandler(upstream));
            }
            upstream.pipeline().addLast(response);
        }).addListener((ChannelFuture connected) -> {
            if (connected.isSuccess()) {
                connected.channel().writeAndFlush(encode(dialer.onWire(request), used.fields()));
            } else {
                response.fail(connected.cause());
            }
        });
    }

    private static ByteBuf encode(HttpRequest request, List<String> credentials) {
        StringBuilder head = new StringBuilder(request.method() + " " + request.target() + " HTTP/1.1\r\n");
        for (List<String> fields : List.of(request.fields(), credentials)) {
            for (int i = 0; i < fields.size(); i += 2) {
                head.append(fields.get(i)).append(": ").append(fields.get(i + 1)).append("\r\n");
            }
        }
        return Unpooled.wrappedBuffer(head.append("\r\n").toString().getBytes(ISO_8859_1), request.body());
    }

    private final class StatusLineHandler extends ByteToMessageDecoder {
        private final Dialer dialer;
        private final Relay.Authentication used;
        private boolean done;

        StatusLineHandler(Dialer dialer, Relay.Authentication used) {
            this.dialer = dialer;
            this.used = used;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> unused) throws IOException {
            int length = input.bytesBefore((byte) '\n') + 1;
            if (done || length == 0) {
                if (input.readableBytes() > STATUS_LINE_BYTES_MAX) {
                    throw new IOException("the response is not HTTP");
                }
                return;
            }
            done = true;
            String line = input.readCharSequence(length, ISO_8859_1).toString();
            int code = line.indexOf(' ') + 1;
            if (line.startsWith("401", code) && !renewed) {
                renewed = true;
                context.close();
                Thread.startVirtualThread(this::renewAndRepeat);
                return;
            }
            client.writeAndFlush(Unpooled
                    .copiedBuffer(line.startsWith("101", code) ? line : line + "connection: close\r\n", ISO_8859_1));
            client.pipeline().addFirst(new Pipe(context.channel()));
            context.pipeline().addLast(new Pipe(client)).remove(this);
        }

        private void renewAndRepeat() {
            if (used.renew().getAsBoolean()) {
                send();
            } else {
                refuse(client, HttpResponseStatus.UNAUTHORIZED, "Unauthorized");
            }
        }

        void fail(Throwable cause) {
            if (!done) {
                done = true;
                refuse(client, HttpResponseStatus.BAD_GATEWAY, dialer.describe(cause));
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            fail(cause);
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            fail(new IOException("connection closed"));
        }
    }

    /** Copies a channel's input to another channel, with backpressure. Both are on one event loop. */
    private static final class Pipe extends ChannelInboundHandlerAdapter {
        private final Channel peer;

        Pipe(Channel peer) {
            this.peer = peer;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            peer.writeAndFlush(bytes);
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            peer.config().setAutoRead(context.channel().isWritable());
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            peer.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
