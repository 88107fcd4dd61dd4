package io.myriad.control.serving;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.handler.timeout.WriteTimeoutHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import org.jspecify.annotations.Nullable;

/**
 * The HTTPS server of a component. Each request is handled on its own virtual thread. It does no reverse DNS lookups,
 * so probes succeed while DNS is down.
 */
public final class SecurePort implements AutoCloseable {
    /** Maximum number of open connections; further ones are closed immediately. */
    static final int CONNECTIONS_MAX = 4_096;
    /** Maximum request body size. No endpoint here needs a body. */
    private static final int BODY_BYTES_MAX = 64 << 10;
    /** The idle timeout of a connection. */
    private static final int IDLE_SECONDS = 90;
    /** How long a write waits for a client that does not read. */
    private static final Duration WRITE_TIMEOUT = Duration.ofMinutes(1);

    private final Duration writeTimeout;
    private final EventLoopGroup loops;
    private final ExecutorService threads;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private volatile @Nullable SSLContext tls;
    private @Nullable ServingTls files;
    private @Nullable Channel listening;

    /**
     * Creates a server that is not listening yet.
     *
     * @param name the prefix of its thread names
     * @param eventLoops the number of I/O threads
     */
    public SecurePort(String name, int eventLoops) {
        this(name, eventLoops, WRITE_TIMEOUT);
    }

    SecurePort(String name, int eventLoops, Duration writeTimeout) {
        this.writeTimeout = writeTimeout;
        this.loops = new MultiThreadIoEventLoopGroup(eventLoops, new DefaultThreadFactory(name + "-io", true),
                NioIoHandler.newFactory());
        this.threads = Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(name + "-call-", 0).factory());
    }

    /**
     * Starts listening, and closes this server if that fails.
     *
     * @param handler handles a request; may block
     * @throws IOException if the port cannot be bound or the TLS files cannot be read; the message says which
     */
    public void listen(Serving serving, Consumer<ServerExchange> handler) throws IOException {
        try {
            files = ServingTls.open(serving, current -> tls = current);
            listening = bind(serving, handler);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private Channel bind(Serving serving, Consumer<ServerExchange> handler) throws IOException {
        ServerBootstrap bootstrap = new ServerBootstrap().group(loops).channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true).childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true).childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        accept(channel, serving, handler);
                    }
                });
        try {
            return bootstrap.bind(new InetSocketAddress(InetAddress.getByName(serving.address()), serving.port()))
                    .syncUninterruptibly().channel();
        } catch (Exception e) { // Netty throws the IOException unchecked
            throw new IOException(
                    "cannot listen on " + serving.address() + ":" + serving.port() + ": " + e.getMessage(), e);
        }
    }

    private void accept(SocketChannel channel, Serving serving, Consumer<ServerExchange> handler) {
        if (connections.size() >= CONNECTIONS_MAX) {
            channel.close();
            return;
        }
        connections.add(channel);
        SSLEngine engine = Objects.requireNonNull(tls).createSSLEngine();
        engine.setUseClientMode(false);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setWantClientAuth(serving.clientAuthorities() != null);
        parameters.setProtocols(serving.tls().protocols().toArray(String[]::new));
        if (!serving.tls().ciphers().isEmpty()) {
            parameters.setCipherSuites(serving.tls().ciphers().toArray(String[]::new));
        }
        engine.setSSLParameters(parameters);
        channel.pipeline().addLast(new SslHandler(engine), new IdleStateHandler(0, 0, IDLE_SECONDS),
                new WriteTimeoutHandler(writeTimeout.toMillis(), TimeUnit.MILLISECONDS));
        serveHttp(channel.pipeline(), handler, threads);
    }

    /** Adds the HTTP handlers that follow the TLS handler. */
    public static void serveHttp(ChannelPipeline pipeline, Consumer<ServerExchange> handler, Executor threads) {
        pipeline.addLast(new HttpServerCodec(), new HttpObjectAggregator(BODY_BYTES_MAX),
                new RequestHandler(handler, threads));
    }

    /** Returns the bound port. */
    public int port() {
        return ((InetSocketAddress) Objects.requireNonNull(listening).localAddress()).getPort();
    }

    /** Returns the number of open connections. */
    public int connections() {
        return connections.size();
    }

    /** Returns one of the server's event loops, for timers. */
    public EventLoop eventLoop() {
        return loops.next();
    }

    /** Returns the executor of request handlers, whose threads are interrupted on close. */
    public ExecutorService threads() {
        return threads;
    }

    @Override
    public void close() {
        if (files != null) {
            files.close();
        }
        if (listening != null) {
            listening.close();
        }
        connections.close();
        threads.shutdownNow();
        // Wait, since a closed channel holds its port until its event loop selects again or ends, and a new server may
        // bind it immediately.
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
