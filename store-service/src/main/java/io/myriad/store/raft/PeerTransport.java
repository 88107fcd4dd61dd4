package io.myriad.store.raft;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import com.alipay.sofa.jraft.util.Endpoint;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.GlobalEventExecutor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.failpoint.Failpoint;

/**
 * The transport between the members of a cluster: JRaft's messages and the store's own requests over TCP, with mutual
 * TLS if configured. A connection starts with a preamble of protocol and cluster ID, and is closed if they do not
 * match. A member that does not know the cluster yet sends cluster ID 0 and may only ask for the list of members.
 *
 * <p>JRaft addresses members by their IDs, written as host names. {@link #locate} maps them to network addresses,
 * which may change.
 *
 * <p>There is one event loop. JRaft's processors run on executors: one thread handles entries in order and others the
 * rest, so that heartbeats do not wait for entries to be written. The store's own requests are handled on the event
 * loop and must not block.
 */
public final class PeerTransport implements AutoCloseable {

    /** The member list request, the only one allowed without the cluster ID. */
    public static final byte MEMBERS = 4;
    /**
     * The request whether a member was removed. All members send it to each other every two seconds and answer it on
     * the event loop, so it also measures the round-trip time.
     */
    public static final byte REMOVED = 5;

    static final long UNKNOWN_CLUSTER = 0;
    private static final long PREAMBLE = 0x4D59524941440001L;
    private static final int CONNECT_TIMEOUT_MILLIS = 1000;
    /** The part of the connect timeout that DNS resolution may take. */
    private static final int LOOKUP_TIMEOUT_MILLIS = 400;
    private static final int CLOSE_TIMEOUT_MILLIS = 1000;
    private static final int PROCESSOR_THREADS = 4;
    private static final int MAX_WAITING_REQUESTS = 10_000;
    /** JRaft sends no heartbeat above this, so it exceeds the entries that can be in flight. */
    private static final int WRITE_BUFFER_HIGH_BYTES = 32 << 20;
    private static final Logger log = LoggerFactory.getLogger(PeerTransport.class);

    private final long clusterId;
    private final @Nullable SslContext clientTls;
    private final @Nullable InetAddress from;
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1,
            Thread.ofPlatform().name("store-peer-", 0).daemon().factory(),
            NioIoHandler.newFactory());
    private final ExecutorService processors = executor("store-peer-processor-", PROCESSOR_THREADS);
    private final ExecutorService entries = executor("store-peer-entries-", 1);
    /**
     * All open channels. Stopping the event loop does not close accepted connections, and the peer would keep waiting
     * on them.
     */
    private final ChannelGroup open = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private final Map<Endpoint, ChannelFuture> outgoing = new ConcurrentHashMap<>();
    /**
     * Members that have been connected and have not refused a connection since. A refusal from one of them means that
     * its process has ended.
     */
    private final Set<Endpoint> reached = ConcurrentHashMap.newKeySet();
    private final Map<Class<?>, RpcProcessor<Object>> byRequest = new ConcurrentHashMap<>();
    private final List<Consumer<Endpoint>> connectListeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<Endpoint>> endListeners = new CopyOnWriteArrayList<>();
    private final LongAdder sentBytes = new LongAdder();
    private final LongAdder receivedBytes = new LongAdder();
    private final List<Channel> servers = new CopyOnWriteArrayList<>();
    private final Map<Endpoint, InetSocketAddress> addresses = new ConcurrentHashMap<>();
    private final PeerAddresses names;
    private volatile @Nullable CallHandler calls;
    private volatile PeerObserver observer = PeerObserver.NONE;
    private volatile boolean closed;

    /** Handles the store's own requests from other members. Called on an event loop. */
    @FunctionalInterface
    interface CallHandler {
        void handle(byte kind, byte[] body, Consumer<byte[]> answer);
    }

    /**
     * @param clientTls TLS context for outgoing connections; null for plaintext
     * @param from the local address to connect from; null for any
     */
    public PeerTransport(long clusterId, @Nullable SslContext clientTls, @Nullable InetAddress from) {
        this(clusterId, clientTls, from, InetAddress::getByName);
    }

    /** @param lookup resolves the host names of members */
    PeerTransport(long clusterId, @Nullable SslContext clientTls, @Nullable InetAddress from,
            PeerAddresses.Lookup lookup) {
        this.names = new PeerAddresses(lookup, LOOKUP_TIMEOUT_MILLIS);
        this.from = from;
        this.clusterId = clusterId;
        this.clientTls = clientTls;
    }

    private static ExecutorService executor(String name, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(threads, threads, 10, TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(MAX_WAITING_REQUESTS),
                Thread.ofPlatform().name(name, 0).daemon().factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /**
     * Sets a member's address, and closes any connection to its previous address. Addresses of removed members are
     * kept, because committing the removal may need their votes.
     */
    public void locate(long memberId, InetSocketAddress address) {
        Endpoint endpoint = RaftGroup.peerOf(memberId).getEndpoint();
        InetSocketAddress before = addresses.put(endpoint, address);
        if (before != null && !before.equals(address)) {
            disconnect(endpoint);
        }
    }

    /** Whether there is a connection to a member. If not, this starts connecting. */
    public boolean isConnected(long memberId) {
        return connection(RaftGroup.peerOf(memberId).getEndpoint(), true) != null;
    }

    /**
     * Returns a transport for a process that belongs to no cluster yet. Once it listens, it answers the requests for
     * the list of members, and ignores all others.
     */
    public static PeerTransport outsideOfCluster(Supplier<byte[]> members) {
        PeerTransport transport = new PeerTransport(UNKNOWN_CLUSTER, null, null);
        transport.onCall((_, _, answer) -> answer.accept(members.get()));
        return transport;
    }

    /** Listens for other members. */
    public void listen(InetSocketAddress address, @Nullable SslContext serverTls) throws IOException {
        ServerBootstrap bootstrap = new ServerBootstrap().group(loop).channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true).childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        if (serverTls != null) {
                            channel.pipeline().addLast(serverTls.newHandler(channel.alloc()));
                        }
                        channel.pipeline().addLast(new PreambleReader());
                        addConnection(channel, "");
                    }
                });
        ChannelFuture bound = bootstrap.bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "failed to listen for peer traffic on " + address.getHostString() + ":" + address.getPort()
                            + ": " + bound.cause().getMessage());
        }
        servers.add(bound.channel());
        open.add(bound.channel());
    }

    private PeerConnection addConnection(Channel channel, String member) {
        open.add(channel);
        PeerConnection connection = new PeerConnection(this, channel, member);
        channel.config().setWriteBufferHighWaterMark(WRITE_BUFFER_HIGH_BYTES);
        channel.pipeline().addLast(
                new LengthFieldBasedFrameDecoder(PeerConnection.MAX_FRAME_BYTES, 0, Integer.BYTES, 0, Integer.BYTES))
                .addLast(connection);
        return connection;
    }

    /** Reads and checks the preamble of an accepted connection. */
    private final class PreambleReader extends ChannelInboundHandlerAdapter {
        private @Nullable ByteBuf received;

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            ByteBuf all = received == null
                    ? bytes
                    : context.alloc().compositeBuffer().addComponent(true, received).addComponent(true, bytes);
            received = all;
            if (all.readableBytes() < 2 * Long.BYTES) {
                return;
            }
            received = null;
            boolean greeted = all.readLong() == PREAMBLE;
            long cluster = all.readLong();
            if (!greeted || cluster != clusterId && cluster != UNKNOWN_CLUSTER && clusterId != UNKNOWN_CLUSTER) {
                log.warn("Rejected peer connection from {}: protocol or cluster ID mismatch",
                        context.channel().remoteAddress());
                all.release();
                context.close();
                return;
            }
            if (cluster == UNKNOWN_CLUSTER) {
                context.pipeline().get(PeerConnection.class).restrictTo(MEMBERS);
            }
            context.pipeline().remove(this);
            context.fireChannelRead(all);
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext context) {
            if (received != null) {
                received.release();
                received = null;
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            log.warn("Peer connection from {} failed: {}", context.channel().remoteAddress(),
                    PeerConnection.reasonOf(cause));
            context.close();
        }
    }

    /**
     * Returns the connection to a member, or null if there is none. With {@code connect}, it then starts connecting.
     */
    @Nullable
    PeerConnection connection(Endpoint endpoint, boolean connect) {
        ChannelFuture future = outgoing.get(endpoint);
        if (future == null || future.isDone() && !future.channel().isActive()) {
            InetSocketAddress address = addresses.get(endpoint);
            if (!connect || closed || address == null) {
                return null;
            }
            future = connect(endpoint, address);
        }
        return future.isSuccess() ? future.channel().pipeline().get(PeerConnection.class) : null;
    }

    /** Whether a connection attempt to a member is in progress. */
    boolean isConnecting(Endpoint endpoint) {
        ChannelFuture future = outgoing.get(endpoint);
        return future != null && !future.isDone();
    }

    /** Passes on the connection to a member, connecting if necessary; null if that fails. Thread-safe. */
    void whenConnected(Endpoint endpoint, Consumer<@Nullable PeerConnection> then) {
        PeerConnection existing = connection(endpoint, true);
        ChannelFuture future = outgoing.get(endpoint);
        if (existing != null || future == null) {
            then.accept(counted(endpoint, existing));
        } else {
            future.addListener(connected -> then.accept(counted(endpoint, connection(endpoint, false))));
        }
    }

    private @Nullable PeerConnection counted(Endpoint endpoint, @Nullable PeerConnection connection) {
        if (connection == null) {
            observer.sendFailed(endpoint.getIp());
        }
        return connection;
    }

    /** Returns the connection to a member, connecting and waiting if necessary. Must not be called on an event loop. */
    @Nullable
    PeerConnection awaitConnection(Endpoint endpoint) {
        PeerConnection existing = connection(endpoint, true);
        if (existing != null) {
            return existing;
        }
        ChannelFuture future = outgoing.get(endpoint);
        if (future != null) {
            future.awaitUninterruptibly(CONNECT_TIMEOUT_MILLIS);
        }
        return connection(endpoint, false);
    }

    private ChannelFuture connect(Endpoint endpoint, InetSocketAddress address) {
        return Objects.requireNonNull(outgoing.compute(endpoint, (key, existing) -> {
            if (existing != null && (!existing.isDone() || existing.channel().isActive())) {
                return existing;
            }
            Bootstrap bootstrap = new Bootstrap().group(loop).channel(NioSocketChannel.class).resolver(names)
                    .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS - LOOKUP_TIMEOUT_MILLIS)
                    .option(ChannelOption.TCP_NODELAY, true)
                    .handler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel channel) {
                            if (clientTls != null) {
                                channel.pipeline().addLast(
                                        clientTls.newHandler(channel.alloc(), address.getHostString(),
                                                address.getPort()));
                            }
                            addConnection(channel, endpoint.getIp());
                        }
                    });
            if (from != null) {
                bootstrap.localAddress(from, 0);
            }
            ChannelFuture connecting = bootstrap.connect(
                    InetSocketAddress.createUnresolved(address.getHostString(), address.getPort()));
            connecting.addListener(result -> {
                if (result.isSuccess()) {
                    Channel channel = connecting.channel();
                    channel.writeAndFlush(
                            channel.alloc().buffer(2 * Long.BYTES).writeLong(PREAMBLE).writeLong(clusterId));
                    processors.execute(() -> connectListeners.forEach(listener -> listener.accept(endpoint)));
                    reached.add(endpoint);
                    PeerConnection established = channel.pipeline().get(PeerConnection.class);
                    channel.closeFuture().addListener(lost -> {
                        // Without a response, the peer may have rejected the connection, and would do so without end.
                        if (outgoing.get(endpoint) == connecting && established != null && established.hasReceived()) {
                            connection(endpoint, true); // a refused reconnect shows that the member's process has ended
                        }
                    });
                } else if (isRefusal(result.cause()) && reached.remove(endpoint)) {
                    processors.execute(() -> endListeners.forEach(listener -> listener.accept(endpoint)));
                }
            });
            return connecting;
        }));
    }

    /** Whether the connection was refused, so the machine is up but the process is not listening. */
    private static boolean isRefusal(Throwable cause) {
        return cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException);
    }

    void disconnect(Endpoint endpoint) {
        ChannelFuture future = outgoing.remove(endpoint);
        if (future != null) {
            future.channel().close();
        }
    }

    void onConnect(Consumer<Endpoint> listener) {
        connectListeners.add(listener);
    }

    /** Sets a listener for members whose process has ended. */
    void onEnd(Consumer<Endpoint> listener) {
        endListeners.add(listener);
    }

    void onCall(CallHandler handler) {
        calls = handler;
    }

    /** Handles a request. Called on the event loop, in the order of sending. */
    void handle(PeerConnection connection, int number, Object request) {
        if (!connection.mayAsk(request)) {
            log.warn("Rejected request from {}: not a member of this cluster", connection.remoteAddress());
            connection.close();
            return;
        }
        if (clusterId == UNKNOWN_CLUSTER && !(request instanceof PeerMessages.Call call && call.kind() == MEMBERS)) {
            return; // meant for the member that will have this address, or that had it
        }
        if (request instanceof PeerMessages.Call call) {
            CallHandler handler = calls;
            if (handler != null) {
                handler.handle(call.kind(), call.body(),
                        answer -> connection.respond(number, new PeerMessages.Response(answer)));
            }
            return;
        }
        if (request instanceof AppendEntriesRequest append && append.getEntriesCount() == 0
                && Failpoint.RAFT_DROP_HEARTBEAT.hitAndSkip()) {
            return;
        }
        RpcProcessor<Object> processor = byRequest.get(request.getClass());
        if (processor == null) {
            log.warn("Ignoring unknown request {} from {}", request.getClass().getName(), connection.remoteAddress());
            return;
        }
        Context context = new Context(connection, number, request instanceof InstallSnapshotRequest install
                ? observer.receivingSnapshot(PeerId.parsePeer(install.getServerId()).getIp())
                : null);
        try {
            executorOf(request).execute(() -> processor.handleRequest(context, request));
        } catch (RejectedExecutionException e) {
            log.warn("Too many pending peer requests, dropped one from {}", connection.remoteAddress());
        }
    }

    /** Runs a task after all entries received so far. Called on the event loop. */
    void afterEntries(Runnable task) {
        try {
            entries.execute(task);
        } catch (RejectedExecutionException e) {
            log.warn("Too many pending entries, dropped a commit notification");
        }
    }

    private Executor executorOf(Object request) {
        return request instanceof AppendEntriesRequest append && !isHeartbeat(append) ? entries : processors;
    }

    /**
     * Whether a request is a heartbeat. JRaft's probes for a follower's log position have no entries either, but they
     * have an empty data field and must stay in order with the entries.
     */
    private static boolean isHeartbeat(AppendEntriesRequest request) {
        return request.getEntriesCount() == 0 && !request.hasData();
    }

    /** Sends the response of a processor. */
    private record Context(PeerConnection connection, int number,
            PeerObserver.@Nullable Transfer transfer) implements RpcContext {
        @Override
        public void sendResponse(Object response) {
            if (transfer != null) {
                transfer.ended(response instanceof InstallSnapshotResponse install && install.getSuccess());
            }
            connection.respond(number, response);
        }

        @Override
        public Connection getConnection() {
            throw new UnsupportedOperationException("not used by the registered processors");
        }

        @Override
        public String getRemoteAddress() { return connection.remoteAddress(); }
    }

    /** Sets the receiver of round-trip times and send failures. */
    public void observe(PeerObserver receiver) {
        observer = receiver;
    }

    PeerObserver observer() {
        return observer;
    }

    void sent(int bytes) {
        sentBytes.add(bytes);
    }

    void received(int bytes) {
        receivedBytes.add(bytes);
    }

    public long sentBytes() {
        return sentBytes.sum();
    }

    public long receivedBytes() {
        return receivedBytes.sum();
    }

    /** Registers a JRaft processor for its type of request. */
    @SuppressWarnings("unchecked")
    void register(RpcProcessor<?> processor) {
        try {
            byRequest.put(Class.forName(processor.interest()), (RpcProcessor<Object>) processor);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("processor for an unknown request class", e);
        }
    }

    @Override
    public void close() {
        closed = true;
        open.close().awaitUninterruptibly(CLOSE_TIMEOUT_MILLIS);
        // Wait for the event loop: a closed channel holds its port until then, and a restarted server may bind it
        // immediately.
        loop.shutdownGracefully(0, CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).awaitUninterruptibly();
        processors.shutdown();
        entries.shutdown();
    }
}
