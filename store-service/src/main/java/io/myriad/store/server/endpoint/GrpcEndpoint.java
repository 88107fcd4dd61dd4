package io.myriad.store.server.endpoint;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.EventExecutor;
import org.jspecify.annotations.Nullable;

import io.myriad.store.grpc.GrpcServer;
import io.myriad.store.grpc.GrpcSettings;
import io.myriad.store.server.admin.AuthService;
import io.myriad.store.server.admin.ClusterService;
import io.myriad.store.server.admin.MaintenanceService;
import io.myriad.store.server.admin.RestoreService;
import io.myriad.store.server.admin.UpgradeService;
import io.myriad.store.server.auth.JwtTokens;
import io.myriad.store.server.auth.PasswordHashing;
import io.myriad.store.server.auth.SimpleTokens;
import io.myriad.store.server.auth.Tokens;
import io.myriad.store.server.concurrency.BlockingCalls;
import io.myriad.store.server.concurrency.ElectionService;
import io.myriad.store.server.concurrency.LockService;
import io.myriad.store.server.gateway.JsonGateway;
import io.myriad.store.server.kv.BatchService;
import io.myriad.store.server.kv.KvService;
import io.myriad.store.server.kv.LeaseService;
import io.myriad.store.server.member.StoreMember;
import io.myriad.store.server.member.StoreMetrics;
import io.myriad.store.server.options.ClientLimits;
import io.myriad.store.server.options.RequestLimits;
import io.myriad.store.server.options.TokenSettings;
import io.myriad.store.server.rpc.Identities;
import io.myriad.store.server.rpc.LeaderRequirement;
import io.myriad.store.server.rpc.LearnerCalls;
import io.myriad.store.server.watch.WatchService;

/**
 * The gRPC servers of a member: one for each listen URL, on shared event loops. Each also has an in-process server
 * named {@code HOST:PORT} for clients in the same JVM, without socket, TLS or HTTP/2.
 */
public final class GrpcEndpoint implements AutoCloseable {

    private static final int FLOW_CONTROL_WINDOW_BYTES = 4 << 20;
    private static final int MAX_HEADER_BYTES = 64 * 1024;
    private static final long SHUTDOWN_GRACE_MILLIS = 500;
    /** How long a shutdown waits for in-flight requests: etcd's default request timeout. */
    private static final long DRAIN_MILLIS = 7_000;

    private final EventLoopGroup loops;
    private final List<Channel> servers = new ArrayList<>();
    private final List<Channel> pages = new ArrayList<>();
    private final List<Server> inProcess = new ArrayList<>();
    private final ClientConnections connections;
    private final ManagedChannel gateway;
    private final HealthStatusManager health = new HealthStatusManager();

    /** The protocols served on an address. */
    public enum Serving {
        /** gRPC, the HTTP endpoints and the JSON gateway. */
        ALL,
        GRPC,
        /** The HTTP endpoints and the JSON gateway. */
        HTTP,
        PAGES
    }

    /**
     * An address to listen on.
     *
     * @param ssl the TLS context; null for plaintext
     * @param plaintextToo whether plaintext is accepted in addition to TLS, detected from the first byte
     */
    public record Listen(InetSocketAddress address, Serving serving, @Nullable SslContext ssl, boolean plaintextToo) {
        boolean hasGrpc() {
            return serving == Serving.ALL || serving == Serving.GRPC;
        }
    }

    /**
     * Binds the addresses. Only those for metrics are served before {@link #acceptClients}.
     *
     * @param listens the addresses and their protocols
     * @param limits the limits for clients
     * @param passwords the password hash function
     * @param restore replaces the data directory
     */
    public GrpcEndpoint(StoreMember member, StoreMetrics metrics, List<Listen> listens, int eventLoops,
            ClientLimits limits, PasswordHashing passwords, RestoreService.Steps restore) throws IOException {
        loops = new MultiThreadIoEventLoopGroup(eventLoops,
                Thread.ofPlatform().name("store-loop-", 0).daemon().factory(), NioIoHandler.newFactory());
        Tokens tokens = switch (member.options().tokens()) {
            case TokenSettings.Simple simple -> new SimpleTokens(simple.ttlMillis(), System::currentTimeMillis);
            case TokenSettings.Jwt jwt -> JwtTokens.open(jwt, System::currentTimeMillis);
        };
        Identities identities = new Identities(member.machine()::auth, tokens,
                member.options().clientCertificates());
        LearnerCalls learnerCalls = new LearnerCalls(member.cluster()::isLearner);
        LeaderRequirement leader = new LeaderRequirement(() -> member.log().leadership().known());
        long electionMillis = member.options().raft().timing().electionMillis();
        var _ = loops.scheduleWithFixedDelay(leader::check, electionMillis, electionMillis, TimeUnit.MILLISECONDS);
        BlockingCalls waiting = new BlockingCalls(member, tokens);
        KvService kv = new KvService(member, this::currentLoop);
        List<ServerServiceDefinition> services = List.of(kv.definition(),
                new BatchService(kv, metrics.inProcessTracer()).definition(),
                new WatchService(member, tokens).definition(),
                new LeaseService(member, tokens, this::currentLoop).definition(),
                new ClusterService(member).definition(),
                new MaintenanceService(member, this::currentLoop).definition(),
                new AuthService(member, tokens, passwords, this::currentLoop).definition(),
                new LockService(waiting).definition(), new ElectionService(waiting).definition(),
                new RestoreService(member, restore).definition(), UpgradeService.definition(member),
                health.getHealthService().bindService()).stream()
                .map(service -> ServerInterceptors.intercept(service, identities, leader, learnerCalls)).toList();
        connections = new ClientConnections(limits, metrics.registry());
        String within = "store-gateway-" + UUID.randomUUID();
        gateway = InProcessChannelBuilder.forName(within).directExecutor()
                .maxInboundMessageSize(Integer.MAX_VALUE).build();
        HttpEndpoint http = new HttpEndpoint(member, metrics, connections, new JsonGateway(gateway));
        try {
            inProcess.add(inProcess(within, services, member, metrics));
            GrpcServer grpc = new GrpcServer(services, settings(member, limits), metrics.tracer());
            for (Listen listen : listens) {
                Channel server = bind(listen, new Listener(listen, grpc, http, connections));
                if (listen.hasGrpc()) {
                    servers.add(server);
                    inProcess.add(inProcess(listen.address().getHostString() + ":" + portOf(server), services, member,
                            metrics));
                } else {
                    pages.add(server);
                }
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private static GrpcSettings settings(StoreMember member, ClientLimits limits) {
        return new GrpcSettings(member.options().requests().bytes() + RequestLimits.MESSAGE_OVERHEAD_BYTES,
                MAX_HEADER_BYTES,
                FLOW_CONTROL_WINDOW_BYTES, limits.maxCalls(), limits.maxResets(), ClientLimits.RESET_WINDOW_SECONDS,
                limits.pingMillis(), SHUTDOWN_GRACE_MILLIS, DRAIN_MILLIS);
    }

    private static Server inProcess(String name, List<ServerServiceDefinition> services, StoreMember member,
            StoreMetrics metrics) throws IOException {
        return InProcessServerBuilder.forName(name).directExecutor().addServices(services)
                .maxInboundMessageSize(member.options().requests().bytes() + RequestLimits.MESSAGE_OVERHEAD_BYTES)
                .addStreamTracerFactory(metrics.inProcessTracer()).build().start();
    }

    private Channel bind(Listen listen, Listener clients) throws IOException {
        ChannelFuture bound = new ServerBootstrap().group(loops).channel(NioServerSocketChannel.class)
                .option(ChannelOption.AUTO_READ, listen.serving() == Serving.PAGES)
                .childHandler(clients).bind(listen.address()).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException("Failed to bind to address " + listen.address(), bound.cause());
        }
        return bound.channel();
    }

    /** Starts accepting connections on the client URLs, including those in the listen backlog. Thread-safe. */
    public void acceptClients() {
        Stream.concat(servers.stream(), pages.stream()).forEach(server -> server.config().setAutoRead(true));
    }

    private static int portOf(Channel channel) {
        return ((InetSocketAddress) channel.localAddress()).getPort();
    }

    /** Returns the bound ports that do not serve gRPC, in the order of the addresses. */
    public List<Integer> httpPorts() {
        return pages.stream().map(GrpcEndpoint::portOf).toList();
    }

    /** Returns the bound ports that serve gRPC, in the order of the addresses. */
    public List<Integer> ports() {
        return servers.stream().map(GrpcEndpoint::portOf).toList();
    }

    private @Nullable Executor currentLoop() {
        for (EventExecutor loop : loops) {
            if (loop.inEventLoop()) {
                return loop;
            }
        }
        return null;
    }

    @Override
    public void close() {
        health.enterTerminalState();
        pages.forEach(Channel::close);
        servers.forEach(Channel::close);
        gateway.shutdownNow();
        inProcess.forEach(Server::shutdownNow);
        connections.close().awaitUninterruptibly(DRAIN_MILLIS, TimeUnit.MILLISECONDS);
        // Wait for the event loops: a closed channel holds its port until then, and a restarted server may bind it
        // immediately.
        loops.shutdownGracefully(0, SHUTDOWN_GRACE_MILLIS, TimeUnit.MILLISECONDS).awaitUninterruptibly();
    }
}
