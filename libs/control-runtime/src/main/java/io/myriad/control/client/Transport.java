package io.myriad.control.client;

import java.net.ConnectException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.StaleCache;
import io.myriad.api.batch.Batch;
import io.myriad.certificates.CredentialChain;
import io.myriad.control.http.BatchingConnection;
import io.myriad.control.http.ClientThreads;
import io.myriad.control.http.ConnectionMonitor;
import io.myriad.control.http.HttpCall;
import io.myriad.control.http.HttpRequest;
import io.myriad.control.http.Network;
import io.myriad.control.http.RefusedRequestException;
import io.myriad.control.http.Route;
import io.myriad.control.http.ServerConnection;
import io.myriad.process.LogMarkers;

/**
 * The transport layer of the API client: selects server and connection, converts connection errors to
 * {@link TransportException}, and leaves silent servers. {@link Exchange} handles retries. Everything
 * runs on the {@link ClientThreads}.
 */
final class Transport implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Transport.class);
    private static final long SWEEP_MILLIS = 5_000;
    /** A watch that receives nothing for this long is broken: servers send a bookmark every minute. */
    private static final long WATCH_IDLE_TIMEOUT_MILLIS = 180_000;
    private static final byte[] NO_BODY = {};
    /** Fails without the store, but unlike {@code /readyz} not during a graceful shutdown. Every user may read it. */
    private static final ApiRequest PROBE = ApiRequest.of("GET", "/livez");

    private final ClientOptions options;
    private final LongSupplier nanoTime;
    private final ServerPool servers;
    private final Executor executor;
    private final Network network;
    private final Connections connections;
    /** Cancelled when the client is closed. */
    private final Future<?> sweeps;
    private final ConnectionMonitor monitor;
    private final Set<RunningWatch> watches = ConcurrentHashMap.newKeySet();
    /**
     * Limits the watches that are being established. When a server dies, all its watches reconnect to another one at
     * once.
     */
    private final ConcurrencyLimit openingWatches;
    final ConcurrencyLimit limit;
    final ClientMetrics metrics;
    final RandomGenerator random;

    Transport(ClientOptions options, MeterRegistry registry, LongSupplier nanoTime, RandomGenerator random) {
        this.options = options;
        this.nanoTime = nanoTime;
        this.random = random;
        this.servers = new ServerPool(options.servers(), nanoTime, random);
        this.executor = ClientThreads.of(options.route().client());
        this.network = new Network(options.credentials().trust(), options.route(), executor);
        this.connections = new Connections(options, this::open, nanoTime);
        this.limit = new ConcurrencyLimit(options.requestsMax(), executor, nanoTime);
        this.openingWatches = new ConcurrencyLimit(options.requestsMax(), executor, nanoTime);
        this.metrics = new ClientMetrics(registry);
        this.sweeps = ClientTimer.every(SWEEP_MILLIS, this::sweep);
        this.monitor = new ConnectionMonitor(options.servers(), this::probeAnew);
        if (options.route().isMonitored()) {
            scheduleMonitor();
        }
        Tags tags = Tags.of("client", options.userAgent());
        registry.gauge("rest_client_open_connections", tags, connections, Connections::count);
        registry.gauge("rest_client_concurrency_limit", tags, limit, ConcurrencyLimit::limit);
        registry.gauge("rest_client_waiting_requests", tags, limit, ConcurrencyLimit::waiting);
        registry.gauge("rest_client_waiting_watches", tags, openingWatches, ConcurrencyLimit::waiting);
        registry.gauge("rest_client_open_streams", tags, connections, Connections::streams);
    }

    ClientOptions options() {
        return options;
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }

    Executor executor() {
        return executor;
    }

    /**
     * Schedules a short task, or runs it immediately if the client is closed. Cancelling the returned future prevents
     * it from running.
     */
    Future<?> after(long delayNanos, Runnable task) {
        return ClientTimer.after(sweeps.isCancelled() ? 0 : delayNanos, executor, task);
    }

    private ServerConnection open(URI server, @Nullable CredentialChain identity) {
        if (options.servers().size() == 1 && !options.route().isKubelet()) {
            for (InProcessServers siblings : ServiceLoader.load(InProcessServers.class)) {
                ServerConnection sibling = siblings.connect(server, options.credentials());
                if (sibling != null) {
                    return sibling;
                }
            }
        }
        try {
            ServerConnection connection = network.connect(server, identity, () -> servers.onGoAway(server));
            return options.route().isComponent()
                    ? new BatchingConnection(connection, executor, flush -> ClientTimer
                            .after(TimeUnit.MILLISECONDS.toNanos(BatchingConnection.MAX_DELAY_MILLIS), executor, flush),
                            this::nanoTime, options.route().client() == Route.Client.HEARTBEAT)
                    : connection;
        } catch (SSLException e) {
            throw new TransportException("cannot use the client's certificate: " + e.getMessage(), false, e);
        }
    }

    /** One attempt of a request. Cancelling {@code answer} resets the stream. */
    record Attempt(CompletableFuture<RawResponse> answer, ServerPool.Server server, Connections.Connection connection,
            long startNanos, @Nullable String token) {}

    /**
     * Sends one attempt of a request.
     *
     * @param redirect the path and query to use instead of the request's, or empty
     * @param compress whether to ask for gzip
     */
    Attempt attempt(ApiRequest request, String redirect, boolean compress, BufferingReceiver receiver) {
        String token = options.credentials().bearerToken().get();
        ServerPool.Server server = servers.current();
        Connections.Connection connection = options.route().isComponent() && isBatchable(request)
                ? connections.acquireForBatch(server.uri())
                : connections.acquire(server.uri());
        long startNanos = nanoTime();
        CompletableFuture<RawResponse> answer = receiver.answer;
        try {
            HttpCall call = connection.http.send(
                    httpRequest(request, redirect.isEmpty() ? target(request, server.uri()) : redirect, compress,
                            token),
                    receiver);
            answer.whenComplete((response, error) -> {
                if (error != null) {
                    call.cancel(); // resets the stream if the client cancelled the request
                }
            });
        } catch (RuntimeException e) {
            answer.completeExceptionally(e);
        }
        answer.whenComplete((response, error) -> connections.release(connection));
        return new Attempt(answer, server, connection, startNanos, token);
    }

    private static boolean isBatchable(ApiRequest request) {
        byte[] body = request.body();
        return request.query().isEmpty()
                && Batch.allows(request.method(), request.path(), body == null ? 0 : body.length);
    }

    /** Handles an attempt's 401, and returns whether there are other credentials now. May block. */
    boolean renewCredentials(Attempt rejected) {
        return options.credentials().renew(rejected.token, rejected.connection.identity);
    }

    static String target(ApiRequest request, URI server) {
        String base = server.getRawPath();
        String path = (base.endsWith("/") ? base.substring(0, base.length() - 1) : base) + request.path();
        return request.query().isEmpty() ? path : path + "?" + request.query();
    }

    private HttpRequest httpRequest(ApiRequest request, String target, boolean compress, @Nullable String token) {
        byte[] body = request.body();
        List<String> fields = new ArrayList<>(8);
        fields.addAll(List.of("accept", request.accept(), "user-agent", options.userAgent()));
        if (body != null) {
            fields.addAll(List.of("content-type", request.contentType()));
        }
        if (!request.impersonated().isEmpty()) {
            fields.addAll(List.of("impersonate-user", request.impersonated()));
        }
        if (compress) {
            fields.addAll(List.of("accept-encoding", "gzip"));
        }
        options.credentials().addHeaders(token, fields);
        return new HttpRequest(request.method(), target, fields, body == null ? NO_BODY : body);
    }

    /**
     * Records an attempt's outcome in the metrics and the server pool. Returns the exception for the caller, or null.
     */
    @Nullable
    TransportException finished(Attempt attempt, ApiRequest request, @Nullable RawResponse response,
            @Nullable Throwable error) {
        String code = response == null ? "<error>" : Integer.toString(response.status());
        long nanos = nanoTime() - attempt.startNanos;
        metrics.answered(code, request.method(), attempt.server.uri().getAuthority(), nanos);
        if (log.isTraceEnabled()) {
            log.trace("{} {}{} {} in {} ms", request.method(), attempt.server.uri(), request.path(), code,
                    nanos / 1_000_000);
        }
        if (response != null) {
            if (response.status() == 429 && StaleCache.isCauseOf(StatusReader.read(429, response.body()).status())) {
                servers.failed(attempt.server);
            } else if (response.status() == 429 || response.status() >= 500) {
                servers.refused(attempt.server);
            } else {
                attempt.connection.active = true;
                servers.succeeded(attempt.server);
            }
            return null;
        }
        TransportException failure = translate(attempt.server.uri(), error);
        if (!(error instanceof RefusedRequestException) && !(error instanceof CancellationException)) {
            servers.failed(attempt.server);
        }
        return failure;
    }

    /** Whether the next attempt goes to another server. */
    boolean hasLeft(Attempt attempt) {
        return !servers.current().equals(attempt.server);
    }

    /** Aborts an attempt that timed out. Its connection may be dead, so new requests use another, except a kubelet's. */
    void abandon(Attempt attempt) {
        if (attempt.answer.cancel(true) && !options.route().isKubelet()) {
            connections.replace(attempt.connection);
            servers.failed(attempt.server);
        }
    }

    Watch watch(ApiRequest request, WatchListener listener) {
        RunningWatch watch = new RunningWatch(request, listener);
        watches.add(watch);
        try {
            openingWatches.submit(watch, false);
        } catch (TransportException e) {
            watch.endUnsent(e);
        }
        return watch;
    }

    private void sweep() {
        for (RunningWatch watch : watches) {
            watch.endIfSilent();
        }
        connections.sweep();
    }

    private void scheduleMonitor() {
        var _ = after(TimeUnit.MILLISECONDS.toNanos(ConnectionMonitor.TICK_MILLIS), () -> {
            if (sweeps.isCancelled()) {
                monitor.close();
                return;
            }
            try {
                monitor.tick(connections.busy().stream().map(one -> new MonitoredConnection(this, one))
                        .collect(Collectors.toSet()));
            } finally {
                scheduleMonitor();
            }
        });
    }

    /** Returns whether the server is live. A rejection of the client's credentials shows that too. */
    private CompletableFuture<Boolean> probe(ServerConnection connection, URI server) {
        BufferingReceiver receiver = new BufferingReceiver();
        connection.send(httpRequest(PROBE, target(PROBE, server), false, options.credentials().bearerToken().get()),
                receiver);
        return receiver.answer.handle((response, error) -> response != null && response.status() < 500);
    }

    private CompletableFuture<Boolean> probeAnew(URI server) {
        ServerConnection connection = open(server, options.credentials().identity().get());
        CompletableFuture<Boolean> live = probe(connection, server);
        var _ = live.whenComplete((result, error) -> connection.close());
        return live;
    }

    private record MonitoredConnection(Transport transport,
            Connections.Connection connection) implements ConnectionMonitor.Monitored {
        @Override
        public boolean takeActivity() {
            boolean active = connection.active;
            if (active) {
                connection.active = false;
            }
            return active;
        }

        @Override
        public Future<?> probe() {
            return transport.probe(connection.http, connection.server).thenAccept(live -> {
                if (live) {
                    connection.active = true;
                }
            });
        }

        @Override
        public boolean ping() {
            return connection.http.ping();
        }

        @Override
        public void abandon(Set<URI> live) {
            log.warn(LogMarkers.MAY_FLOOD, "Closing a connection to {}, which is silent and fails {} while {} pass",
                    connection.server.getAuthority(), PROBE.path(), live);
            transport.servers.prefer(live);
            transport.connections.replace(connection);
            connection.http.close();
        }
    }

    private static TransportException translate(URI server, @Nullable Throwable error) {
        Throwable cause = Futures.unwrap(error);
        if (cause instanceof TransportException known) {
            return known;
        }
        boolean unsent = cause instanceof ConnectException || cause instanceof RefusedRequestException;
        if (cause instanceof CancellationException) {
            return new TransportException(server.getAuthority() + ": request cancelled", true, null);
        }
        String why = cause == null ? "failed" : cause.getMessage() == null ? cause.toString() : cause.getMessage();
        return new TransportException(server.getAuthority() + ": " + why, !unsent, cause);
    }

    @Override
    public void close() {
        watches.forEach(RunningWatch::close);
        connections.close();
        limit.close();
        openingWatches.close();
        sweeps.cancel(false); // Requests that wait for a retry then fail.
    }

    /** One watch, from its request until the listener's {@code closed}. */
    private final class RunningWatch implements Watch, ConcurrencyLimit.Request {
        private final ApiRequest request;
        private final WatchListener listener;
        /**
         * Completes without a response, which would adjust the limit: one unavailable resource must not slow down other
         * watches.
         */
        private final CompletableFuture<RawResponse> begun = new CompletableFuture<>();
        private volatile @Nullable Attempt attempt;
        private volatile @Nullable WatchStream stream;
        private volatile boolean stopped;

        RunningWatch(ApiRequest request, WatchListener listener) {
            this.request = request;
            this.listener = listener;
        }

        @Override
        public @Nullable CompletableFuture<RawResponse> send() {
            if (stopped) {
                endUnsent(null);
                return null;
            }
            Attempt started;
            try {
                started = attempt(request, "", false, new Receiver());
            } catch (TransportException e) {
                endUnsent(e);
                return null;
            }
            attempt = started;
            started.answer.whenComplete((response, error) -> finish(started, response, error));
            if (stopped) {
                started.answer.cancel(true);
            }
            return begun;
        }

        @Override
        public void answered(@Nullable RawResponse answer, @Nullable Throwable error) {
            // The receiver notifies the listener.
        }

        void endUnsent(@Nullable TransportException why) {
            watches.remove(this);
            listener.closed(why);
        }

        private void finish(Attempt started, @Nullable RawResponse response, @Nullable Throwable error) {
            watches.remove(this);
            begun.complete(null);
            WatchStream opened = stream;
            Throwable why;
            if (stopped || error instanceof RuntimeException && !(error instanceof CancellationException)) {
                finished(started, request, null, new CancellationException()); // cancelled by the client, so not a server failure
                why = stopped ? null : error;
            } else {
                why = finished(started, request, response, error);
            }
            if (response != null && response.status() != 200) {
                why = StatusReader.read(response.status(), response.body());
                if (response.status() == 401) {
                    renewCredentials(started);
                }
            }
            if (opened == null) {
                listener.closed(why);
            } else {
                opened.finish(why);
            }
        }

        /** Receives the response to a watch request: an event stream or an error. */
        private final class Receiver extends BufferingReceiver {
            private @Nullable WatchStream opened;

            @Override
            public void head(int status, Function<String, @Nullable String> fields) {
                super.head(status, fields);
                begun.complete(null);
                if (status != 200) {
                    return;
                }
                String type = fields.apply("content-type");
                WatchStream events = new WatchStream(listener, type != null && type.startsWith(ApiRequest.PROTOBUF),
                        nanoTime);
                opened = events;
                stream = events;
                orGiveUp(events::open);
            }

            @Override
            public void piece(byte[] data) {
                WatchStream open = opened;
                if (open == null) {
                    super.piece(data);
                } else {
                    Attempt running = attempt;
                    if (running != null) {
                        running.connection.active = true;
                    }
                    orGiveUp(() -> open.accept(data));
                }
            }

            private void orGiveUp(Runnable step) {
                try {
                    step.run();
                } catch (RuntimeException e) {
                    answer.completeExceptionally(e);
                } catch (Error e) {
                    answer.completeExceptionally(new IllegalStateException("the watch's listener failed: " + e, e));
                }
            }
        }

        void endIfSilent() {
            Attempt running = attempt;
            WatchStream opened = stream;
            if (running == null) {
                return;
            }
            long last = opened == null ? running.startNanos : opened.lastPieceNanos();
            long limit = opened == null ? options.requestTimeoutMillis() : WATCH_IDLE_TIMEOUT_MILLIS;
            if (nanoTime() - last > TimeUnit.MILLISECONDS.toNanos(limit)) {
                abandon(running);
            }
        }

        @Override
        public void close() {
            stopped = true;
            Attempt running = attempt;
            if (running != null) {
                running.answer.cancel(true);
            }
        }
    }
}
