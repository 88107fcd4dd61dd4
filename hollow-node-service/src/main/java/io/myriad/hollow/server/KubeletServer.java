package io.myriad.hollow.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

import io.micrometer.core.instrument.MeterRegistry;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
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

import io.myriad.control.serving.ClientAuthorizer;
import io.myriad.control.serving.ComponentPages;
import io.myriad.control.serving.Serving;
import io.myriad.control.serving.ServingTls;
import io.myriad.hollow.program.MemoryPool;
import io.myriad.hollow.program.ProgramExecutor;
import io.myriad.metrics.HeapShare;

/** The HTTPS server of all kubelets of the process. Each request is handled on a virtual thread of its own. */
public final class KubeletServer implements AutoCloseable {
    /** Open connections; one more is closed at once. */
    static final int CONNECTIONS_MAX = 4_096;
    /** Sessions and followed logs may use a quarter of the heap share of the nodes. */
    private static final int HEAP_SHARE_DIVISOR = 4;
    /** A request's body; nothing that is served here needs one. */
    private static final int BODY_BYTES_MAX = 64 << 10;
    /** How long a connection without a request is kept. */
    private static final int IDLE_SECONDS = 90;

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2,
            new DefaultThreadFactory("kubelet-io", true), NioIoHandler.newFactory());
    private final ExecutorService threads = Executors
            .newThreadPerTaskExecutor(Thread.ofVirtual().name("kubelet-call-", 0).factory());
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final boolean wantsCertificates;
    private final LogFollowers followers;
    private final Sessions sessions;
    private final KubeletApi api;
    private volatile @Nullable SSLContext tls;
    private @Nullable ServingTls files;
    private @Nullable Channel listening;

    private KubeletServer(Serving serving, ComponentPages pages, ClientAuthorizer authorizer, PodReader pods,
            Predicate<String> nodes, ProgramExecutor programs, InstantSource clock, MeterRegistry registry) {
        this.wantsCertificates = serving.clientAuthorities() != null;
        MemoryPool memory = new MemoryPool(HeapShare.INFORMERS.bytes() / HEAP_SHARE_DIVISOR);
        ContainerLogs logs = new ContainerLogs(pods, programs);
        this.followers = new LogFollowers(pods, clock, loops.next(), threads, memory);
        this.sessions = new Sessions(pods, logs, followers, clock, programs, memory);
        this.api = new KubeletApi(pages, new KubeletAuthorizer(authorizer), pods, nodes, logs, followers, sessions,
                clock);
        registry.gauge("hollow_kubelet_connections", connections, ChannelGroup::size);
        registry.gauge("hollow_kubelet_log_followers", followers, LogFollowers::size);
        registry.gauge("hollow_kubelet_sessions", sessions, Sessions::size);
    }

    /**
     * Starts serving.
     *
     * @param pages what every component serves
     * @param authorizer who may use the kubelets' API
     * @param nodes whether a name is that of a node of this process
     * @param programs runs the commands of containers
    * @throws IOException when the port cannot be had or the files cannot be read; the message says which
     */
    public static KubeletServer start(Serving serving, ComponentPages pages, ClientAuthorizer authorizer,
            PodReader pods, Predicate<String> nodes, ProgramExecutor programs, InstantSource clock,
            MeterRegistry registry) throws IOException {
        KubeletServer server = new KubeletServer(serving, pages, authorizer, pods, nodes, programs, clock, registry);
        try {
            server.files = ServingTls.open(serving, current -> server.tls = current);
            server.bind(serving);
            return server;
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    private void bind(Serving serving) throws IOException {
        ServerBootstrap bootstrap = new ServerBootstrap().group(loops).channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true).childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true).childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        accept(channel);
                    }
                });
        try {
            listening = bootstrap.bind(new InetSocketAddress(InetAddress.getByName(serving.address()), serving.port()))
                    .syncUninterruptibly().channel();
        } catch (Exception e) { // Netty throws the IOException unchecked
            throw new IOException("cannot listen on " + serving.address() + ":" + serving.port() + ": "
                    + e.getMessage(), e);
        }
    }

    private void accept(SocketChannel channel) {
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
        serveHttp(channel.pipeline(), api, threads);
    }

    /** Adds the handlers that come after TLS. */
    static void serveHttp(ChannelPipeline pipeline, KubeletApi api, Executor threads) {
        pipeline.addLast(new HttpServerCodec(), new HttpObjectAggregator(BODY_BYTES_MAX),
                new RequestHandler(api, threads));
    }

    /** The port that is listened on. */
    public int port() {
        return ((InetSocketAddress) Objects.requireNonNull(listening).localAddress()).getPort();
    }

    /** A pod is not what it was: who follows it wants to know. Cheap if nobody does; any thread. */
    public void podChanged(String namespace, String name) {
        followers.podChanged(namespace, name);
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
