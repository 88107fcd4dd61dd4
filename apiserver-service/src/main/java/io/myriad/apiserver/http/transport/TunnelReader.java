package io.myriad.apiserver.http.transport;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;

import io.myriad.apiserver.http.stream.ClientInput;

/** Forwards what a client sends over an upgraded connection, on a thread of its own. */
final class TunnelReader extends SimpleChannelInboundHandler<ByteBuf> {
    /** How long a client may take to close a tunnel after its last output has been sent. */
    private static final Duration LINGER = Duration.ofSeconds(5);

    private final ClientInput input;

    private TunnelReader(ClientInput input) {
        this.input = input;
    }

    /**
     * Starts forwarding after the 101 response has been written. On the event loop.
     *
     * @param backend receives one write per buffer or message, and is closed when the client disconnects
     */
    static void install(ChannelHandlerContext reader, OutputStream backend) {
        Channel client = reader.channel();
        ClientInput input = new ClientInput(client, -1);
        reader.pipeline().addBefore(reader.name(), null, new TunnelReader(input));
        Thread.ofVirtual().name("apiserver-tunnel").start(() -> {
            try {
                for (byte[] piece = input.next(); piece != null; piece = input.next()) {
                    backend.write(piece, 0, piece.length);
                    backend.flush();
                }
                backend.close();
            } catch (IOException e) {
                // The client still gets what the backend has sent so far, and is disconnected after that.
                client.eventLoop().execute(input::discard);
            }
        });
    }

    /**
     * Half-closes the connection after the backend has finished, and lets the client close it. If the server closed
     * first, any further data from the client would reset the connection, and its unread output would be lost.
     */
    static void finish(ChannelHandlerContext ctx, long timeoutMillis) {
        SslHandler tls = ctx.pipeline().get(SslHandler.class);
        ctx.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(sent -> {
            if (tls == null) {
                ctx.close();
            } else {
                tls.closeOutbound();
                closeAfter(ctx, LINGER.toMillis());
            }
        });
        closeAfter(ctx, timeoutMillis);
    }

    private static void closeAfter(ChannelHandlerContext ctx, long millis) {
        Future<?> deadline = ctx.executor().schedule(() -> ctx.pipeline().firstContext().close(), millis,
                TimeUnit.MILLISECONDS);
        ctx.channel().closeFuture().addListener(closed -> deadline.cancel(false));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, ByteBuf piece) {
        input.add(piece);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        input.end();
        ctx.fireChannelInactive();
    }
}
