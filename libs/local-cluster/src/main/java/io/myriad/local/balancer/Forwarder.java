package io.myriad.local.balancer;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;

/** Forwards TCP connections to the API servers. TLS passes through, since clients authenticate with certificates. */
final class Forwarder implements AutoCloseable {

    private static final int MAX_THREADS = 4;
    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;
    /** One buffer that a slow reader has not taken stops the reading from the other side. */
    private static final WriteBufferWaterMark ONE_BUFFER = new WriteBufferWaterMark(1, 1);

    private final Backends backends;
    private final Semaphore connections;
    private final EventLoopGroup threads = new MultiThreadIoEventLoopGroup(
            Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors()), NioIoHandler.newFactory());
    private final ServerBootstrap server;

    /** Creates a forwarder that closes connections beyond the limit at once. */
    Forwarder(Backends backends, int maxConnections) {
        this.connections = new Semaphore(maxConnections);
        this.backends = backends;
        this.server = new ServerBootstrap().group(threads).channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true).childOption(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, ONE_BUFFER).childHandler(new Acceptor());
    }

    /** Returns the listening channel; empty if the address is in use. */
    Optional<Channel> listen(InetSocketAddress address) throws InterruptedException {
        ChannelFuture bound = server.bind(address).await();
        return bound.isSuccess() ? Optional.of(bound.channel()) : Optional.empty();
    }

    @ChannelHandler.Sharable
    private final class Acceptor extends ChannelInboundHandlerAdapter {
        @Override
        public void channelActive(ChannelHandlerContext context) {
            if (connections.tryAcquire()) {
                var _ = context.channel().closeFuture().addListener(_ -> connections.release());
                connect(context.channel(), new HashSet<>());
            } else {
                var _ = context.close();
            }
        }
    }

    /** Nothing is read from the client until a server has accepted the connection, so any server can still take it. */
    private void connect(Channel client, Set<URI> refused) {
        URI chosen = backends.acquire(refused).orElse(null);
        if (chosen == null) {
            var _ = client.close();
            return;
        }
        ChannelFuture connecting = new Bootstrap().group(client.eventLoop()).channel(NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, ONE_BUFFER).handler(new Relay(client))
                .connect(chosen.getHost(), chosen.getPort());
        Channel backend = connecting.channel();
        var _ = backend.closeFuture().addListener(_ -> backends.release(chosen));
        var _ = connecting.addListener(result -> {
            if (!result.isSuccess()) {
                refused.add(chosen);
                connect(client, refused);
            } else if (client.isActive()) {
                client.pipeline().addLast(new Relay(backend));
                client.config().setAutoRead(true);
            } else {
                var _ = backend.close();
            }
        });
    }

    /** Copies one direction of a connection, and reads only while the other side can take more. */
    private static final class Relay extends ChannelInboundHandlerAdapter {
        private final Channel other;

        Relay(Channel other) {
            this.other = other;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            var _ = other.write(bytes);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            other.flush();
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            other.config().setAutoRead(context.channel().isWritable());
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            var _ = other.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            var _ = context.close();
        }
    }

    @Override
    public void close() {
        var _ = threads.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }
}
