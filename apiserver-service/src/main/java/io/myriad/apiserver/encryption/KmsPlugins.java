package io.myriad.apiserver.encryption;

import java.net.UnixDomainSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import org.jspecify.annotations.Nullable;

/** Connections to key management plugins, one for each socket, which configurations that replace each other share. */
public final class KmsPlugins implements AutoCloseable {
    private final Map<String, ManagedChannel> channels = new HashMap<>();
    private final EventLoopGroup loops = loops(NioIoHandler.newFactory());
    /** For abstract sockets, which the JDK cannot address. Created on demand. */
    private @Nullable EventLoopGroup epollLoops;

    private static EventLoopGroup loops(IoHandlerFactory transport) {
        return new MultiThreadIoEventLoopGroup(1, Thread.ofPlatform().daemon().name("kms-plugins").factory(),
                transport);
    }

    /**
     * The plugin that listens on a socket, which need not be there yet.
     *
     * @param socket a path, or {@code @NAME} for an abstract socket
     * @throws IllegalArgumentException when this system has no such sockets
     */
    synchronized KmsPlugin at(String socket, Duration timeout) {
        return new KmsPlugin(socket, channels.computeIfAbsent(socket,
                any -> builder(socket).overrideAuthority("localhost").usePlaintext().build()), timeout);
    }

    private NettyChannelBuilder builder(String socket) {
        if (!socket.startsWith("@")) {
            return NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                    .channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class).eventLoopGroup(loops);
        }
        if (!Epoll.isAvailable()) {
            throw new IllegalArgumentException("abstract sockets need Linux on amd64 or arm64; use a socket file");
        }
        if (epollLoops == null) {
            epollLoops = loops(EpollIoHandler.newFactory());
        }
        return NettyChannelBuilder.forAddress(new DomainSocketAddress("\0" + socket.substring(1)))
                .channelType(EpollDomainSocketChannel.class, DomainSocketAddress.class).eventLoopGroup(epollLoops);
    }

    @Override
    public synchronized void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
        loops.shutdownGracefully();
        if (epollLoops != null) {
            epollLoops.shutdownGracefully();
        }
    }
}
