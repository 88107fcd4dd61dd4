package io.myriad.apiserver.http.transport;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultEventLoopGroup;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.AttributeKey;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GlobalEventExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.apiserver.http.call.CallHandler;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.overload.BodyBudget;
import io.myriad.apiserver.http.overload.QueueDelayProbe;
import io.myriad.apiserver.share.RequestContext;
import io.myriad.process.Carriers;
import io.myriad.process.HeapShare;

/**
 * The HTTPS server: one listening socket, HTTP/2 and HTTP/1.1 by ALPN, optional client certificates. Event loops read
 * requests and write responses; each request is handled on its own virtual thread.
 *
 * <p>Uses Netty directly rather than a framework, because an event for thousands of watches can then be written to
 * all streams of a connection and flushed once. That takes a third to a twentieth of the time of one flush per
 * stream, and a stream needs less than half the memory.
 */
public final class HttpListener implements AutoCloseable {
    /**
     * The limits of the listener.
     *
     * @param maxConnections the maximum number of open connections of ordinary users
     * @param reservedConnections the number of further ones for administrators, components and nodes
     * @param maxHandshakes the maximum number of connections in their TLS handshake
     * @param maxHeadBytes the maximum size of the request line and headers
     * @param maxBodyBytes the maximum size of a request body
     * @param maxUnfinishedBodyBytes the memory for all partially received bodies, of which one user gets at most half
     * @param maxStreams the maximum number of concurrent streams per HTTP/2 connection
     * @param maxResets the number of streams that an HTTP/2 client may reset within {@link #RESET_WINDOW_SECONDS}
     * @param windowBytes the HTTP/2 flow control window per stream
     * @param tlsTimeoutMillis the TLS handshake timeout
     * @param headTimeoutMillis the timeout for reading the request headers, from their first byte
     * @param bodyTimeoutMillis the timeout for reading the request body
     * @param idleTimeoutMillis the idle timeout of a connection without requests
     * @param keepAliveMillis the silence after which an HTTP/2 client is pinged
     * @param keepAliveTimeoutMillis the silence after which its connection is closed; long enough that, as with
     *         upstream's TCP keep-alive, a client that was paused for a minute keeps its watches
     * @param lingerMillis how long a rejected client may pause while still sending its request, and how long a client
     *         has to read a protocol error
     * @param writeTimeoutMillis how long a response waits for a client that does not read
     * @param tooLargeBody the response body for an API request that is too large
     */
    public record Limits(int maxConnections, int reservedConnections, int maxHandshakes, int maxHeadBytes,
            int maxBodyBytes,
            long maxUnfinishedBodyBytes, int maxStreams, int maxResets, int windowBytes, long tlsTimeoutMillis,
            long headTimeoutMillis, long bodyTimeoutMillis, long idleTimeoutMillis, long keepAliveMillis,
            long keepAliveTimeoutMillis, long lingerMillis, long writeTimeoutMillis, String tooLargeBody) {
        /** Returns the default limits, which are upstream's where it has any. */
        public static Limits standard(int maxStreams) {
            // The reset limit is far above Netty's default, because informers end their watches by resetting streams.
            return new Limits(40_000, 20_000, 10_000, 1 << 20, 3 << 20,
                    HeapShare.API_BODIES.bytes(), maxStreams, 20_000, 256 << 10, 10_000,
                    32_000, 60_000, 90_000, 30_000, 300_000, 500, 60_000,
                    "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"metadata\":{},\"status\":\"Failure\",\"message\":"
                            + "\"Request entity too large: limit is 3145728\",\"reason\":\"RequestEntityTooLarge\","
                            + "\"code\":413}\n");
        }
    }

    /** The window over which an HTTP/2 client's stream resets are counted. */
    static final int RESET_WINDOW_SECONDS = 30;
    /** How long an event loop may take to close a connection. */
    private static final long CLOSE_MILLIS = 1_000;
    /** How long in-flight requests may take to finish on a connection that is shed under overload. */
    private static final long CLOSE_GRACE_SECONDS = 5;

    static final AttributeKey<List<X509Certificate>> PEER_CERTIFICATES = AttributeKey
            .valueOf(HttpListener.class, "peer-certificates");

    private static final AttributeKey<Boolean> LEAVING = AttributeKey.valueOf(HttpListener.class, "leaving");

    private static final Logger log = LoggerFactory.getLogger(HttpListener.class);
    private static final DateTimeFormatter HTTP_DATE = DateTimeFormatter.RFC_1123_DATE_TIME.withZone(ZoneOffset.UTC);

    private final Limits limits;
    private final Supplier<SslContext> tls;
    private final CallHandler handler;
    private final InstantSource clock;
    private final EventLoopGroup loops;
    /** The event loops for responses to in-process clients: waking a thread is much cheaper than waking a selector. */
    private final EventLoopGroup localLoops;
    private final ExecutorService callThreads;
    private final UserThreads userThreads;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final Set<InProcessResponse> localResponses = ConcurrentHashMap.newKeySet();
    private final AtomicInteger callsInFlight = new AtomicInteger();
    private final ConnectionSlots slots;
    private final List<LoopLag> lags = new ArrayList<>();
    private final AtomicInteger handshakes = new AtomicInteger();
    private final BodyBudget bodies;
    private final RejectionCounter rejections = new RejectionCounter();
    private volatile boolean draining;
    private volatile Channel listening;
    private volatile CachedDate date = new CachedDate(-1, "");

    private record CachedDate(long second, String text) {}

    private HttpListener(Limits limits, Supplier<SslContext> tls, CallHandler handler, InstantSource clock,
            InetSocketAddress address) throws IOException {
        this.limits = limits;
        this.tls = tls;
        this.handler = handler;
        this.clock = clock;
        this.slots = new ConnectionSlots(limits.maxConnections(), limits.reservedConnections());
        this.bodies = new BodyBudget(limits.maxUnfinishedBodyBytes());
        int threads = Math.max(2, Runtime.getRuntime().availableProcessors());
        this.loops = new MultiThreadIoEventLoopGroup(threads, new DefaultThreadFactory("apiserver-io", true),
                NioIoHandler.newFactory());
        loops.forEach(loop -> lags.add(new LoopLag(loop)));
        this.localLoops = new DefaultEventLoopGroup(threads, new DefaultThreadFactory("apiserver-local", true));
        this.callThreads = Executors
                .newThreadPerTaskExecutor(Thread.ofVirtual().name("apiserver-call-", 0).factory());
        this.userThreads = new UserThreads(callThreads, Carriers::backlog);
        try {
            this.listening = bind(address);
        } catch (IOException | RuntimeException e) {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            localLoops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            callThreads.shutdown();
            throw e;
        }
    }

    /**
     * Binds the address and starts accepting connections.
     *
     * @throws IOException if the address cannot be bound
     */
    public static HttpListener start(InetSocketAddress address, Supplier<SslContext> tls, Limits limits,
            CallHandler handler,
            InstantSource clock) throws IOException {
        HttpListener listener = new HttpListener(limits, tls, handler, clock, address);
        InProcessTransport.opened(listener);
        return listener;
    }

    private Channel bind(InetSocketAddress address) throws IOException {
        ServerBootstrap bootstrap = new ServerBootstrap().group(loops).channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, 4096).option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true).childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        accept(channel);
                    }
                });
        try {
            return bootstrap.bind(address).syncUninterruptibly().channel();
        } catch (Exception e) {
            if (e instanceof IOException io) {
                throw new IOException("failed to listen on " + address.getAddress().getHostAddress() + ":"
                        + address.getPort() + ": " + io.getMessage(), io);
            }
            throw e;
        }
    }

    private void accept(SocketChannel channel) {
        if (!handler.accepts(channel)) {
            channel.close();
            return;
        }
        ConnectionSlots.Slot slot = slots.take();
        if (slot == null) {
            rejections.add(RejectionCounter.Reason.CONNECTIONS);
            channel.close();
            return;
        }
        channel.closeFuture().addListener(closed -> slot.close());
        if (slot.isProvisional()) {
            closeUnlessClaimed(channel, slot);
        }
        if (handshakes.get() >= limits.maxHandshakes()) {
            rejections.add(RejectionCounter.Reason.HANDSHAKES);
            channel.close();
            return;
        }
        handshakes.incrementAndGet();
        connections.add(channel);
        // Pass the local address, which selects the certificate if the client sends no SNI name.
        InetSocketAddress reached = channel.localAddress();
        SslHandler handler = tls.get().newHandler(channel.alloc(), NetUtil.toAddressString(reached.getAddress()),
                reached.getPort());
        handler.setHandshakeTimeoutMillis(limits.tlsTimeoutMillis());
        handler.handshakeFuture().addListener(ended -> {
            handshakes.decrementAndGet();
            if (!ended.isSuccess()) {
                handshakeFailed(channel, ended.cause());
            }
        });
        ClientConnection client = new ClientConnection(slot);
        channel.pipeline().addLast(client, handler, client.flushTimer(), new ProtocolSelector(this));
    }

    /** Keeps other users from holding a connection of the reserve. */
    private void closeUnlessClaimed(Channel channel, ConnectionSlots.Slot slot) {
        Future<?> deadline = channel.eventLoop().schedule(() -> {
            if (slot.isProvisional()) {
                rejections.add(RejectionCounter.Reason.CONNECTIONS);
                channel.unsafe().close(channel.voidPromise());
            }
        }, limits.tlsTimeoutMillis(), TimeUnit.MILLISECONDS);
        channel.closeFuture().addListener(closed -> deadline.cancel(false));
    }

    /** Returns the bound port. */
    public int port() {
        return ((InetSocketAddress) listening.localAddress()).getPort();
    }

    /** Returns the number of open connections. */
    public int connectionCount() {
        return slots.open();
    }

    /** Returns the number of connections in their TLS handshake. */
    public int handshakeCount() {
        return handshakes.get();
    }

    /** Returns the memory used by partially received request bodies, in bytes. */
    public long unfinishedBodyBytes() {
        return bodies.reserved();
    }

    /** Returns the counters of rejected connections and requests. */
    public RejectionCounter rejections() {
        return rejections;
    }

    BodyBudget bodies() {
        return bodies;
    }

    /** Authenticates a request asynchronously; the callbacks run on another thread. */
    void identify(HttpCall head, Consumer<String> known, Consumer<StatusException> refused) {
        callThreads.execute(() -> {
            String caller;
            try {
                caller = handler.caller(head);
            } catch (StatusException e) {
                refused.accept(e);
                return;
            } catch (RuntimeException e) {
                log.error("Failed to authenticate {} {}", head.method(), head.path(), e);
                refused.accept(new StatusException(Status.internal("failed to authenticate the request")));
                return;
            }
            known.accept(caller);
        });
    }

    /** Lets the handler audit a request that has been rejected without it. */
    void rejected(HttpCall head, Status status) {
        callThreads.execute(() -> handler.reject(head, status));
    }

    Limits limits() {
        return limits;
    }

    boolean draining() {
        return draining;
    }

    String date() {
        long second = clock.millis() / 1000;
        CachedDate cached = date;
        if (cached.second() != second) {
            cached = new CachedDate(second, HTTP_DATE.format(clock.instant()));
            date = cached;
        }
        return cached.text();
    }

    /** Starts handling a request that has arrived on a connection. */
    void dispatch(HttpCall call) {
        dispatch(call, userThreads.executorFor(call.header("User-Agent"), call.path()));
    }

    /** Starts handling a request of a component in this process. */
    void dispatchLocal(HttpCall call) {
        dispatch(call, callThreads);
    }

    private void dispatch(HttpCall call, Executor threads) {
        callsInFlight.incrementAndGet();
        threads.execute(() -> call.runHandler(() -> handle(call)));
    }

    private void handle(HttpCall call) {
        try {
            handler.handle(call);
        } catch (Throwable e) {
            log.error("Handler failed: {} {}", call.method(), call.path(), e);
            if (!call.responseStarted()) {
                call.respond(500, new byte[0]);
            }
        } finally {
            callsInFlight.decrementAndGet();
        }
    }

    /** Returns probes for the queueing delay of each event loop. */
    public List<QueueDelayProbe> loopDelays() {
        List<QueueDelayProbe> delays = new ArrayList<>();
        loops.forEach(loop -> delays.add(new QueueDelayProbe(loop, System::nanoTime)));
        return delays;
    }

    /** Whether an event loop is behind with its connections. */
    public boolean lags() {
        boolean any = false;
        for (LoopLag loop : lags) {
            any |= loop.lags();
        }
        return any;
    }

    /** Returns a probe for how long requests wait for a thread. */
    public QueueDelayProbe queueDelay() {
        return new QueueDelayProbe(callThreads, System::nanoTime);
    }

    /** Returns an event loop for an in-process response. */
    EventLoop nextLoop() {
        return localLoops.next();
    }

    /** Runs a task on a new virtual thread. */
    void onCallThread(Runnable task) {
        callThreads.execute(task);
    }

    /** Tracks an in-process response, so that it is aborted when the listener closes. */
    void remember(InProcessResponse answer) {
        localResponses.add(answer);
    }

    void forget(InProcessResponse answer) {
        localResponses.remove(answer);
    }

    void connectionFailed(Throwable cause) {
        if (cause instanceof Http2Exception || cause instanceof CorruptedWebSocketFrameException) {
            rejections.add(RejectionCounter.Reason.PROTOCOL);
        }
        if (isClientError(cause)) {
            log.debug("Connection closed: {}", cause.toString());
        } else {
            log.warn("Connection error: {}", cause.toString());
        }
    }

    /** Whether a connection failed because its client disconnected or violated the protocol, which needs no warning. */
    static boolean isClientError(Throwable cause) {
        return cause instanceof IOException || cause instanceof DecoderException || cause instanceof Http2Exception
                || cause instanceof PrematureChannelClosureException;
    }

    private void handshakeFailed(Channel channel, Throwable cause) {
        if (cause instanceof SSLException) {
            rejections.add(cause instanceof SslHandshakeTimeoutException
                    ? RejectionCounter.Reason.TLS_TIMEOUT
                    : RejectionCounter.Reason.TLS_FAILED);
            log.debug("TLS handshake error from {}: {}", channel.remoteAddress(), cause.toString());
        } else {
            connectionFailed(cause);
        }
    }

    /** Sets whether a graceful shutdown waits for this connection to close. */
    static void leaving(Channel connection, boolean now) {
        connection.attr(LEAVING).set(now);
    }

    private static boolean isLeaving(Channel connection) {
        return connection.hasAttr(LEAVING) && Boolean.TRUE.equals(connection.attr(LEAVING).get());
    }

    /** With TLS 1.3, a client sends its first request before the server has completed the handshake. */
    private static boolean maySendRequest(Channel connection) {
        return connection.pipeline().get(ProtocolSelector.class) != null || isLeaving(connection);
    }

    /** Sends GOAWAY, so that an HTTP/2 client opens another connection for new requests. */
    void goAway(Channel connection) {
        if (isLeaving(connection)) {
            return;
        }
        leaving(connection, true);
        Http2GoAway.start(connection);
    }

    private static boolean stays(Channel connection) {
        return connection.pipeline().get(Http2KeepAlive.class) != null && !isLeaving(connection);
    }

    /** Returns the number of HTTP/2 connections that have not been sent a GOAWAY. */
    public int sheddableCount() {
        int count = 0;
        for (Channel connection : connections) {
            count += stays(connection) ? 1 : 0;
        }
        return count;
    }

    /**
     * Sends GOAWAY on some HTTP/2 connections.
     *
     * @param number the maximum number of connections
     * @return the chosen connections, as identified by {@code ResponseStream.connection}
     */
    public Set<Object> sendGoAway(int number) {
        return sendGoAwayTo(number, connection -> true);
    }

    /** Like {@link #sendGoAway(int)}, for the connections whose latest request matches. */
    public Set<Object> sendGoAway(int number, boolean spareEssential, Predicate<RequestContext> latest) {
        return sendGoAwayTo(number, connection -> {
            ClientConnection client = ClientConnection.of(connection);
            RequestContext request = client == null || spareEssential && client.isEssential()
                    ? null
                    : client.latestRequest();
            return request != null && latest.test(request);
        });
    }

    private Set<Object> sendGoAwayTo(int number, Predicate<Channel> eligible) {
        // The group is ordered by hash code, so the choice is independent of a connection's age.
        Set<Object> chosen = new HashSet<>();
        for (Channel connection : connections) {
            if (chosen.size() >= number) {
                break;
            }
            if (stays(connection) && eligible.test(connection)) {
                goAway(connection);
                chosen.add(connection);
            }
        }
        return chosen;
    }

    /** Closes connections after a grace period for their in-flight requests. */
    public void closeSoon(Set<Object> leaving) {
        for (Channel connection : connections) {
            if (leaving.contains(connection)) {
                rejections.add(RejectionCounter.Reason.OVERLOAD);
                connection.eventLoop().schedule(() -> connection.unsafe().close(connection.voidPromise()),
                        CLOSE_GRACE_SECONDS, TimeUnit.SECONDS);
            }
        }
    }

    /** Stops accepting connections and asks clients to reconnect elsewhere; in-flight requests continue. */
    public void drain() {
        draining = true;
        InProcessTransport.closed(this);
        listening.close().awaitUninterruptibly();
        sendGoAway(Integer.MAX_VALUE);
        List<Future<?>> told = new ArrayList<>();
        for (Channel connection : connections) {
            HttpServerHandler http1 = connection.pipeline().get(HttpServerHandler.class);
            if (http1 != null) {
                told.add(connection.eventLoop().submit(http1::stopping));
            }
        }
        told.forEach(Future::awaitUninterruptibly);
    }

    /**
     * Waits until all in-flight requests have finished, all HTTP/2 connections that were sent a GOAWAY have closed, and
     * HTTP/1.1 connections have been idle for a moment.
     *
     * @param timeout the timeout
     */
    public void awaitDrained(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            // Check in this order: a connection's last request is counted as in flight before its leaving flag is
            // cleared.
            while ((connections.stream().anyMatch(HttpListener::maySendRequest) || callsInFlight.get() > 0)
                    && System.nanoTime() < deadline) {
                TimeUnit.MILLISECONDS.sleep(10);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Closes all connections and stops the threads. */
    @Override
    public void close() {
        draining = true;
        InProcessTransport.closed(this);
        localResponses.forEach(InProcessResponse::broken);
        listening.close().awaitUninterruptibly();
        List<Future<?>> closed = new ArrayList<>();
        for (Channel connection : connections) {
            // Bypass the codec, whose close would wait for open streams.
            closed.add(connection.eventLoop()
                    .submit(() -> connection.unsafe().close(connection.voidPromise())));
        }
        // Wait first: an event loop that shuts down closes its connections even if responses are still unwritten.
        closed.forEach(each -> each.awaitUninterruptibly(CLOSE_MILLIS));
        localLoops.shutdownGracefully(0, 2, TimeUnit.SECONDS);
        loops.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(3, TimeUnit.SECONDS);
        callThreads.shutdownNow();
        userThreads.close();
    }
}
