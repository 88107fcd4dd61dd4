package io.myriad.control.informer;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.StaleCache;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.value.ResourceVersions;
import io.myriad.api.wait.Backoff;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Futures;
import io.myriad.control.client.ListPage;
import io.myriad.control.client.Selection;
import io.myriad.control.client.TransportException;
import io.myriad.control.client.Watch;
import io.myriad.control.client.WatchListener;
import io.myriad.control.client.WatchOptions;
import io.myriad.process.LogMarkers;

/**
 * Lists and watches a collection and passes its state and changes to sinks.
 *
 * <pre>
 *   LISTING --list complete--> WATCHING --ended, broken--> (backoff) --> RESUMING --> WATCHING from the last version
 *      ^                          |                                         |
 *      +------ 410 Gone ----------+------- the server's version is older ---+
 * </pre>
 *
 * <p>The initial state is streamed by the watch itself (WatchList), so that neither side holds a whole list; with
 * servers that lack this feature it falls back to paginated lists. After an interruption the watch resumes at the last
 * resourceVersion, at another server if necessary. The current resourceVersion is read first: if the store was restored
 * from an older backup, a watch from a later version would never deliver events, so the reflector relists. A watch that
 * ends at its requested timeout does not count as an interruption.
 *
 * <p>No thread is blocked while it waits. The steps run on the client's virtual threads, one at a time except for
 * {@link #close}.
 */
final class Reflector implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Reflector.class);

    /** The page size for servers without WatchList. */
    private static final int PAGE_ITEMS = 500;
    /** As in client-go, watches time out after 5 to 10 minutes, which rebalances them across servers. */
    private static final int WATCH_MIN_SECONDS = 300;
    private static final String INITIAL_EVENTS_END = "k8s.io/initial-events-end";
    /** A watch that ends sooner than this without any event counts as a failure. */
    private static final long SHORT_WATCH_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Receives the collection's lists and events. */
    interface Sink {
        /** Called before a list is requested. Its result contains every write that completed before this call. */
        void listRequested();

        /** Called when a list starts. Objects that are not listed before {@link #listEnded} have been deleted. */
        void listBegan();

        void listed(ObjectKey key, ApiObject object);

        void listEnded(String resourceVersion);

        void changed(ObjectKey key, ApiObject object);

        void deleted(ObjectKey key, ApiObject object);

        /** Called for a bookmark: there are no further events up to this version. */
        void progressed(String resourceVersion);

        /** Called when the server cannot read a stored object. Nothing follows until a list succeeds. */
        default void unreadable() {}
    }

    private interface Message {
        void send(Sink sink, ObjectKey key, ApiObject object);
    }

    /**
     * The clock, scheduler and backoff of a reflector, which tests replace.
     *
     * @param outageMaxMillis the longest backoff while no server is reachable and current
     */
    record Timing(LongSupplier nanoTime, RandomGenerator random, BiConsumer<Long, Runnable> afterNanos,
            long backoffFirstMillis, long backoffMaxMillis, long outageMaxMillis) {}

    private final ApiClient client;
    private final VersionQuery versions;
    private final ApiPath path;
    private final Selection selection;
    private final Timing timing;
    private final Backoff backoff;
    private final Backoff outageBackoff;
    private int retries;
    /** Whether the last watch found that the resource is not served, which is logged once because it may last. */
    private boolean absent;
    private final List<Sink> sinks = new CopyOnWriteArrayList<>();
    final LongAdder lists = new LongAdder();
    final LongAdder watches = new LongAdder();
    final LongAdder failures = new LongAdder();
    final Freshness freshness;
    private boolean watchList = true;
    private String resourceVersion = "";
    private volatile @Nullable String rejection;
    private long startNanos;
    /** The time from the start until the end of the first list; 0 until then. */
    private volatile long firstListNanos;
    private volatile boolean started;
    private volatile boolean stopped;
    private volatile @Nullable Watch watch;
    private volatile @Nullable CompletableFuture<?> request;

    Reflector(ApiClient client, VersionQuery versions, ApiPath path, Selection selection, Timing timing) {
        this.client = client;
        this.versions = versions;
        this.path = path;
        this.selection = selection;
        this.timing = timing;
        this.freshness = new Freshness(timing.nanoTime);
        this.backoff = new Backoff(timing.backoffFirstMillis, timing.backoffMaxMillis);
        this.outageBackoff = new Backoff(timing.backoffFirstMillis, timing.outageMaxMillis);
    }

    /** Adds a sink. Must be called before {@link #start}. */
    void add(Sink sink) {
        if (started) {
            throw new IllegalStateException("reflector of " + path + " is running");
        }
        sinks.add(sink);
    }

    /** Removes a sink, at any time. Returns whether any sink remains. */
    boolean remove(Sink sink) {
        sinks.remove(sink);
        return !sinks.isEmpty();
    }

    /** Returns the server's last error for a list or watch; null if a list has succeeded since. */
    @Nullable
    String rejection() {
        return rejection;
    }

    /** An expired version and overload are not failures of the resource. */
    private void noteRejection(@Nullable Throwable why) {
        if (why instanceof StatusException refused && code(why) != 410 && code(why) != 429) {
            rejection = refused.status().message();
            if (refused.status().reason() == StatusReason.STORE_READ_ERROR) {
                resourceVersion = "";
                sinks.forEach(Sink::unreadable);
            }
        }
    }

    boolean started() {
        return started;
    }

    void start() {
        if (!started) {
            started = true;
            startNanos = timing.nanoTime.getAsLong();
            proceed();
        }
    }

    /** Returns a future that completes when a sink has read the {@link Backlog} of the first list, if that has ended. */
    CompletableFuture<Void> caughtUp(LongSupplier seenVersion) {
        return Backlog.drained(firstListNanos, seenVersion,
                () -> versions.current(path, selection).thenApply(Long::valueOf), timing);
    }

    private void proceed() {
        if (stopped) {
            return;
        }
        if (!resourceVersion.isEmpty()) {
            resume();
            return;
        }
        freshness.interrupted();
        sinks.forEach(Sink::listRequested);
        if (watchList) {
            watch(true);
        } else {
            lists.increment();
            list("", PAGE_ITEMS);
        }
    }

    /** Passes an object to all sinks. They share one key instance, which they retain for the object's lifetime. */
    private void tell(Message message, ApiObject object) {
        ObjectKey key = new ObjectKey(object.namespace(), object.name());
        for (Sink sink : sinks) {
            message.send(sink, key, object);
        }
    }

    private void pause(@Nullable Throwable why) {
        if (freshness.isCurrent()) {
            rejection = null; // from an earlier interruption
        }
        noteRejection(why);
        freshness.failed();
        failures.increment();
        boolean outage = why instanceof TransportException
                || why instanceof StatusException refused && StaleCache.isCauseOf(refused.status());
        timing.afterNanos.accept((outage ? outageBackoff : backoff).jitteredNanos(retries++, 0.5, timing.random),
                this::proceed);
    }

    // ---- paginated lists

    private void list(String continueToken, int limit) {
        if (stopped) {
            return;
        }
        CompletableFuture<ListPage> asked = client.listAsync(path, selection, limit, continueToken);
        request = asked;
        asked.whenComplete((answer, error) -> {
            if (stopped) {
                return;
            }
            if (error != null) {
                listFailed(error, continueToken);
                return;
            }
            freshness.accepted();
            try {
                if (continueToken.isEmpty()) {
                    sinks.forEach(Sink::listBegan);
                }
                answer.items().forEach(item -> tell(Sink::listed, item));
            } catch (RuntimeException | Error e) {
                listFailed(e, continueToken);
                return;
            }
            if (answer.continueToken().isEmpty()) {
                listed(answer.resourceVersion());
                watch(false);
            } else {
                list(answer.continueToken(), limit);
            }
        });
    }

    private void listFailed(Throwable error, String continueToken) {
        Throwable cause = Futures.cause(error);
        if (code(cause) == 410 && !continueToken.isEmpty()) {
            list("", 0); // the continue token expired: fall back to an unpaginated list
            return;
        }
        log.warn(LogMarkers.MAY_FLOOD, "Failed to list {}, retrying: {}", path, cause.getMessage());
        pause(cause);
    }

    private void listed(String version) {
        resourceVersion = version;
        rejection = null;
        if (firstListNanos == 0) {
            firstListNanos = timing.nanoTime.getAsLong() - startNanos;
        }
        sinks.forEach(sink -> sink.listEnded(version));
        freshness.listed();
    }

    // ---- watch

    private void resume() {
        CompletableFuture<String> asked = versions.current(path, selection);
        request = asked;
        asked.whenComplete((version, error) -> {
            if (stopped) {
                return;
            }
            if (error != null) {
                log.debug("Failed to get the resource version of {}", path, error);
                pause(Futures.cause(error));
            } else if (ResourceVersions.isOlder(version, resourceVersion)) {
                log.warn(LogMarkers.MAY_FLOOD, "Resource version of {} went back from {} to {}, relisting", path,
                        resourceVersion, version);
                resourceVersion = "";
                proceed();
            } else {
                freshness.resuming(version);
                watch(false);
            }
        });
    }

    private void watch(boolean fromNothing) {
        if (fromNothing) {
            lists.increment();
        } else {
            watches.increment();
        }
        int seconds = WATCH_MIN_SECONDS + timing.random.nextInt(WATCH_MIN_SECONDS);
        Listener listener = new Listener(fromNothing, TimeUnit.SECONDS.toNanos(seconds));
        watch = client.watch(path, selection, new WatchOptions(resourceVersion, fromNothing, seconds), listener);
        if (stopped) {
            close();
        }
    }

    private final class Listener implements WatchListener {
        private final long openedNanos = timing.nanoTime.getAsLong();
        private final long timeoutNanos;
        private boolean listing;
        private boolean began;
        private boolean useful;

        Listener(boolean listing, long timeoutNanos) {
            this.listing = listing;
            this.timeoutNanos = timeoutNanos;
        }

        @Override
        public void opened() {
            freshness.accepted();
            if (!listing) {
                freshness.reached(resourceVersion);
            }
        }

        @Override
        public void event(EventType type, ApiObject object) {
            if (stopped) {
                return;
            }
            useful = true;
            if (listing) {
                initial(type, object);
                return;
            }
            // Initial events do not reset the backoff, since a list can fail at the same object each time.
            retries = 0;
            resourceVersion = object.resourceVersion();
            switch (type) {
                case ADDED, MODIFIED -> tell(Sink::changed, object);
                case DELETED -> tell(Sink::deleted, object);
                case BOOKMARK -> sinks.forEach(sink -> sink.progressed(object.resourceVersion()));
            }
            freshness.reached(resourceVersion);
        }

        private void initial(EventType type, ApiObject object) {
            if (!began) {
                began = true;
                sinks.forEach(Sink::listBegan);
            }
            switch (type) {
                case ADDED, MODIFIED -> tell(Sink::listed, object);
                case DELETED -> throw new TransportException("DELETED among initial events", true, null);
                case BOOKMARK -> {
                    if ("true".equals(object.annotations().get(INITIAL_EVENTS_END))) {
                        listing = false;
                        retries = 0;
                        listed(object.resourceVersion());
                    }
                }
            }
        }

        @Override
        public void closed(@Nullable Throwable why) {
            if (stopped) {
                return;
            }
            int code = code(why);
            long lastedNanos = timing.nanoTime.getAsLong() - openedNanos;
            boolean stillAbsent = absent && code == 404;
            absent = code == 404;
            if (code == 410) {
                log.info(LogMarkers.MAY_FLOOD, "Watch of {} expired, relisting: {}", path, String.valueOf(why));
                resourceVersion = "";
                pause(why);
            } else if (listing && (code == 400 || code == 422)) {
                log.info("Streaming lists of {} are not supported by the server, falling back to paginated lists",
                        path);
                watchList = false;
                proceed();
            } else if (why == null && !listing && lastedNanos >= timeoutNanos) {
                freshness.ended();
                watch(false);
            } else if (why == null && (useful || lastedNanos > SHORT_WATCH_NANOS)) {
                freshness.ended();
                proceed();
            } else {
                if (why != null && !(why instanceof TransportException) && !stillAbsent) {
                    log.warn(LogMarkers.MAY_FLOOD, "Watch of {} failed, retrying: {}", path, why.toString());
                } else {
                    log.debug("Watch of {} was interrupted", path, why);
                }
                pause(why);
            }
        }
    }

    private static int code(@Nullable Throwable why) {
        return why instanceof StatusException refused ? refused.status().code() : 0;
    }

    @Override
    public void close() {
        stopped = true;
        Watch running = watch;
        if (running != null) {
            running.close();
        }
        CompletableFuture<?> asked = request;
        if (asked != null) {
            asked.cancel(true);
        }
    }
}
