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

/** The connections to KMS plugins, one per socket, kept across configuration reloads. */
public final class KmsPlugins implements AutoCloseable {
    private final Map<String, ManagedChannel> channels = new HashMap<>();
    /** Event loop groups by transport, created on demand. */
    private final Map<String, EventLoopGroup> loops = new HashMap<>();

    /**
     * Returns a client for the plugin at a socket, which need not exist yet.
     *
     * @param socket a path, or {@code @NAME} for an abstract socket
     * @throws IllegalArgumentException if the platform does not support the socket type
     */
    synchronized KmsPlugin at(String socket, Duration timeout) {
        return new KmsPlugin(socket, channels.computeIfAbsent(socket,
                any -> builder(socket).overrideAuthority("localhost").usePlaintext().build()), timeout);
    }

    private NettyChannelBuilder builder(String socket) {
        if (!socket.startsWith("@")) {
            return NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                    .channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
                    .eventLoopGroup(loops("nio", NioIoHandler.newFactory()));
        }
        if (!Epoll.isAvailable()) {
            throw new IllegalArgumentException("abstract sockets need Linux on amd64 or arm64; use a socket file");
        }
        // The JDK cannot address abstract sockets.
        return NettyChannelBuilder.forAddress(new DomainSocketAddress("\0" + socket.substring(1)))
                .channelType(EpollDomainSocketChannel.class, DomainSocketAddress.class)
                .eventLoopGroup(loops("epoll", EpollIoHandler.newFactory()));
    }

    private EventLoopGroup loops(String transport, IoHandlerFactory handlers) {
        return loops.computeIfAbsent(transport, any -> new MultiThreadIoEventLoopGroup(1,
                Thread.ofPlatform().daemon().name("kms-plugins").factory(), handlers));
    }

    @Override
    public synchronized void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
        loops.values().forEach(EventLoopGroup::shutdownGracefully);
    }
}
