package io.myriad.bench.storm;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.bench.Latencies;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.Credentials;
import io.myriad.control.client.TransportException;
import io.myriad.control.client.Watch;
import io.myriad.control.client.WatchListener;
import io.myriad.control.client.WatchOptions;
import io.myriad.control.http.HandshakeLimit;
import io.myriad.control.http.Route;
import io.myriad.local.kubeconfig.UserKubeconfig;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The main class of the process with a storm's clients. It reads its {@link Order} as a line of JSON, prints a line once
 * its clients have started, and prints its {@link Tally} and exits when its input ends.
 */
public final class Swarm {
    /** The clients ignore Retry-After, as careless agents do. */
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);
    /** Longer than the timeout of API servers. */
    private static final long REQUEST_MILLIS = 70_000;
    private static final int CONNECT_MILLIS = 30_000;
    private static final int MAX_HANDSHAKES = 512;
    private static final Duration SYNC_LIMIT = Duration.ofMinutes(2);
    private static final int MAX_DISTINCT_ERRORS = 5;

    /**
     * The clients to run.
     *
     * @param tokens one for each service account
     * @param waveMillis the time between the starts of two of the agent's waves
     * @param resourceVersion the version from which watches resume
     * @param minResponses the number of complete responses to wait for after the end of the input
     */
    record Order(List<String> kubeconfig, List<String> servers, List<String> tokens, List<String> nodes,
            String namespace, JsonNode agent, int copies, long waveMillis, String resourceVersion, int minResponses) {
        /** Returns the order for a few clients of one account, which run until they have had as many responses. */
        Order few(int clients) {
            return new Order(kubeconfig, servers, tokens.subList(0, 1), nodes, namespace, agent, clients, 0,
                    resourceVersion, clients);
        }
    }

    /**
     * The results of all clients.
     *
     * @param complete the successful responses that were read to their end
     * @param pagedLists the lists of which all pages were read
     * @param rejected the responses with status 429
     * @param errors the other failures, by message
     * @param unsynced the watches that have not got their initial events
     */
    record Tally(long complete, long pagedLists, long rejected, Map<String, Long> errors, long unsynced, long events,
            double eventMillisP99) {}

    private final Order order;
    private final Agent agent;
    private final ClientOptions options;
    private final HandshakeLimit handshakes = new HandshakeLimit(MAX_HANDSHAKES);
    private final CountDownLatch unsynced;
    private final CountDownLatch awaited;
    private final LongAdder complete = new LongAdder();
    private final LongAdder pagedLists = new LongAdder();
    private final LongAdder rejected = new LongAdder();
    private final Map<String, Long> errors = new ConcurrentHashMap<>();
    private final Latencies events = new Latencies();

    private Swarm(Order order) throws IOException {
        this.order = order;
        this.agent = Agent.of(order.agent());
        this.options = UserKubeconfig.read(order.kubeconfig().stream().map(Path::of).toList(), "", "myriad-storm");
        this.awaited = new CountDownLatch(order.minResponses());
        this.unsynced = new CountDownLatch(
                order.copies() * (int) agent.requests().stream().filter(AgentRequest::staysOpen).count());
    }

    public static void main(String... arguments) throws IOException, InterruptedException {
        PrintStream results = System.out;
        System.setOut(System.err); // libraries log to System.out
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        Swarm swarm = new Swarm(JsonMapper.shared().readValue(input.readLine(), Order.class));
        Thread.ofPlatform().daemon().start(() -> swarm.start(results));
        input.transferTo(Writer.nullWriter());
        var _ = swarm.awaited.await(SYNC_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        results.println(JsonMapper.shared().writeValueAsString(swarm.tally()));
        results.flush();
        Runtime.getRuntime().halt(0);
    }

    private Tally tally() {
        return new Tally(complete.sum(), pagedLists.sum(), rejected.sum(), Map.copyOf(errors), unsynced.getCount(),
                events.count(),
                events.millis(99));
    }

    private void start(PrintStream results) {
        // The handshakes of all clients share one thread, on which they starve the responses.
        boolean awaitsConnections = agent.isUnpaced() && agent.waves() == 1;
        CountDownLatch unconnected = new CountDownLatch(awaitsConnections ? order.copies() : 0);
        boolean gzip = agent.requests().stream().anyMatch(AgentRequest::gzip);
        for (int index = 0; index < order.copies(); index++) {
            Copy copy = new Copy(index, order.nodes().isEmpty() ? "" : order.nodes().get(index % order.nodes().size()),
                    order.namespace());
            ClientOptions own = optionsOf(index, gzip);
            ApiClient client = ApiClient.create(own, new CompositeMeterRegistry());
            Thread.startVirtualThread(() -> {
                if (awaitsConnections) {
                    connect(client);
                    unconnected.countDown();
                }
                agent.requests()
                        .forEach(request -> Thread.startVirtualThread(() -> repeat(copy, request, own, client)));
            });
        }
        try {
            var _ = unconnected.await(SYNC_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
            var _ = unsynced.await(SYNC_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        // Otherwise a later collection would stop all clients for seconds, to move them to the old generation.
        System.gc();
        if (awaitsConnections) {
            complete.reset();
            pagedLists.reset();
        }
        results.println();
    }

    private void connect(ApiClient client) {
        try {
            client.getAndDiscard("/version", ApiRequest.JSON);
        } catch (StatusException | TransportException e) {
            failed(e);
        }
    }

    private ClientOptions optionsOf(int index, boolean gzip) {
        String token = order.tokens().get(index % order.tokens().size());
        // Each account has clients of all servers.
        String server = order.servers().get(index / order.tokens().size() % order.servers().size());
        return ClientOptions
                .of(List.of(URI.create(server)),
                        new Credentials(() -> null, options.credentials().trust(), () -> token), options.userAgent())
                .withRoute(new Route(options.route().proxy(), options.route().serverName(), gzip, CONNECT_MILLIS, 0,
                        handshakes, Route.Client.KUBELET))
                .withConnections(1).withRetriesMax(0).withRequestTimeoutMillis(REQUEST_MILLIS);
    }

    private void repeat(Copy copy, AgentRequest request, ClientOptions own, ApiClient shared) {
        Events watch = new Events(request);
        long everyNanos = request.every().toNanos();
        try {
            Thread.sleep(order.waveMillis() * (copy.index() * (long) agent.waves() / order.copies()));
            // The copies of a DaemonSet have started at different times.
            Thread.sleep(Duration.ofNanos(ThreadLocalRandom.current().nextLong(everyNanos + 1)));
            while (true) {
                long startNanos = System.nanoTime();
                try (ApiClient fresh = request.newConnection()
                        ? ApiClient.create(own, new CompositeMeterRegistry())
                        : null) {
                    attempt(copy, request, fresh == null ? shared : fresh, watch);
                } catch (StatusException | TransportException e) {
                    pauseAfter(e);
                }
                Thread.sleep(Duration.ofNanos(everyNanos - (System.nanoTime() - startNanos)));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void attempt(Copy copy, AgentRequest request, ApiClient client, Events watch) throws InterruptedException {
        if (request.verb() == AgentRequest.Verb.WATCH) {
            CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
            try (Watch _ = client.watch(copy.collection(request), copy.selection(request),
                    new WatchOptions(watch.version, watch.version.isEmpty(), 0), watch.listener(ended))) {
                ApiClient.await(ended);
            }
        } else if (request.isPaged()) {
            readPages(copy, request, client);
        } else {
            copy.send(client, request, System.nanoTime());
            completed();
        }
    }

    /** As with client-go, the rejection of a page does not restart the list. */
    private void readPages(Copy copy, AgentRequest request, ApiClient client) throws InterruptedException {
        String token = copy.page(client, request, "");
        completed();
        while (!token.isEmpty()) {
            try {
                token = copy.page(client, request, token);
                completed();
            } catch (StatusException e) {
                if (!isRejection(e)) {
                    throw e;
                }
                pauseAfter(e);
            }
        }
        pagedLists.increment();
    }

    private static boolean isRejection(RuntimeException failure) {
        return failure instanceof StatusException refusal
                && refusal.status().code() == StatusReason.TOO_MANY_REQUESTS.code();
    }

    private void completed() {
        complete.increment();
        awaited.countDown();
    }

    private void pauseAfter(RuntimeException failure) throws InterruptedException {
        failed(failure);
        Thread.sleep(PAUSE_AFTER_FAILURE);
    }

    private void failed(RuntimeException failure) {
        if (isRejection(failure)) {
            rejected.increment();
            return;
        }
        String message = String.valueOf(failure.getMessage()).replaceAll("\\d+", "N");
        errors.merge(errors.size() < MAX_DISTINCT_ERRORS || errors.containsKey(message) ? message : "other errors", 1L,
                Long::sum);
    }

    /** Follows a watch as an informer does: it resumes where it has ended, and starts again after 410. */
    private final class Events {
        private final AgentRequest request;
        /** Empty until the initial events have ended. */
        private volatile String version;
        private volatile boolean synced;

        Events(AgentRequest request) {
            this.request = request;
            this.version = request.resume() ? order.resourceVersion() : "";
        }

        WatchListener listener(CompletableFuture<@Nullable Void> ended) {
            return new WatchListener() {
                @Override
                public void opened() {
                    if (!version.isEmpty()) {
                        synced();
                    }
                }

                @Override
                public void event(EventType type, ApiObject object) {
                    if (!version.isEmpty()) {
                        changed(type, object);
                    } else if (type == EventType.BOOKMARK && !ended.isDone()) {
                        initialEventsEnded(object, ended);
                    }
                }

                @Override
                public void closed(@Nullable Throwable why) {
                    if (why instanceof StatusException refusal
                            && refusal.status().code() == StatusReason.EXPIRED.code()) {
                        version = "";
                    }
                    var _ = why == null ? ended.complete(null) : ended.completeExceptionally(why);
                }
            };
        }

        private void initialEventsEnded(ApiObject bookmark, CompletableFuture<@Nullable Void> ended) {
            if (request.reopen()) {
                completed();
                ended.complete(null);
            } else {
                version = bookmark.resourceVersion();
                synced();
            }
        }

        private void synced() {
            if (!synced) {
                synced = true;
                completed();
                unsynced.countDown();
            }
        }

        private void changed(WatchListener.EventType type, ApiObject object) {
            version = object.resourceVersion();
            String sent = type == WatchListener.EventType.DELETED ? null : object.annotations().get(AgentRequest.SENT);
            if (sent != null) {
                events.add(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() - Long.parseLong(sent)));
            }
        }
    }
}
