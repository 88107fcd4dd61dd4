package io.myriad.control.serving;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import org.jspecify.annotations.Nullable;

/**
 * The HTTPS server of a component. Each request is handled on a virtual thread of its own. It never looks up the names of
 * clients, so that probes are answered while DNS is not.
 */
public final class SecurePort implements AutoCloseable {
    /** Open connections; one more is closed at once. */
    static final int CONNECTIONS_MAX = 4_096;
    /** A request's body; nothing that is served here needs one. */
    private static final int BODY_BYTES_MAX = 64 << 10;
    /** How long a connection without a request is kept. */
    private static final int IDLE_SECONDS = 90;

    private final EventLoopGroup loops;
    private final ExecutorService threads;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private volatile @Nullable SSLContext tls;
    private @Nullable ServingTls files;
    private @Nullable Channel listening;

    /**
     * A server that does not listen yet.
     *
     * @param name the prefix of its threads' names
     * @param eventLoops how many threads read and write its connections
     */
    public SecurePort(String name, int eventLoops) {
        this.loops = new MultiThreadIoEventLoopGroup(eventLoops, new DefaultThreadFactory(name + "-io", true),
                NioIoHandler.newFactory());
        this.threads = Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(name + "-call-", 0).factory());
    }

    /**
     * Starts serving; closes this if it cannot.
     *
     * @param handler answers a request; may block
     * @throws IOException when the port cannot be had or the files cannot be read; the message says which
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
                        accept(channel, serving.clientAuthorities() != null, handler);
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

    private void accept(SocketChannel channel, boolean wantsCertificates, Consumer<ServerExchange> handler) {
        if (connections.size() >= CONNECTIONS_MAX) {
            channel.close();
            return;
        }
        connections.add(channel);
        SSLEngine engine = Objects.requireNonNull(tls).createSSLEngine();
        engine.setUseClientMode(false);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setWantClientAuth(wantsCertificates);
        engine.setSSLParameters(parameters);
        channel.pipeline().addLast(new SslHandler(engine), new IdleStateHandler(0, 0, IDLE_SECONDS));
        serveHttp(channel.pipeline(), handler, threads);
    }

    /** Adds the handlers that come after TLS. */
    public static void serveHttp(ChannelPipeline pipeline, Consumer<ServerExchange> handler, Executor threads) {
        pipeline.addLast(new HttpServerCodec(), new HttpObjectAggregator(BODY_BYTES_MAX),
                new RequestHandler(handler, threads));
    }

    /** The port that is listened on. */
    public int port() {
        return ((InetSocketAddress) Objects.requireNonNull(listening).localAddress()).getPort();
    }

    /** How many connections are open. */
    public int connections() {
        return connections.size();
    }

    /** One of its event loops, for timers. */
    public EventLoop eventLoop() {
        return loops.next();
    }

    /** The threads of its requests, which are interrupted when it is closed. */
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
        // A closed channel has its port until its loop selects again or ends, and the next server may want it at once.
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
