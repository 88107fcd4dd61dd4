package io.myriad.apiserver.cache;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import io.myriad.apiserver.share.RequestContext;

/**
 * Metrics of one resource's cache and of its requests to the store, with the names, labels and buckets of
 * kube-apiserver.
 */
final class CacheMetrics {
    private static final double[] STORE_SECONDS = {0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4,
            5, 6, 8, 10, 15, 20, 30, 45, 60};
    private static final double[] WAIT_SECONDS = {0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3};
    private static final double[] INITIALIZATION_SECONDS = {0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 180, 600};

    private final MeterRegistry registry;
    private final Tags tags;
    private final ConcurrentHashMap<String, Timer> storeRequests = new ConcurrentHashMap<>();
    private final List<Gauge> gauges = new CopyOnWriteArrayList<>();
    private final ConcurrentHashMap<String, Counter> counters = new ConcurrentHashMap<>();
    final Counter eventsReceived;
    final Counter eventsDispatched;
    final Counter terminatedWatchers;
    final Counter expiredWatches;
    final Counter initEvents;
    final Counter initializations;
    final Counter initializationErrors;
    final Counter decodeErrors;
    final Timer initialization;
    final Timer readWait;
    final DistributionSummary listed;
    private boolean closed;

    CacheMetrics(MeterRegistry registry, String group, String resource) {
        this.registry = registry;
        this.tags = Tags.of("group", group, "resource", resource);
        this.eventsReceived = registry.counter("apiserver_watch_cache_events_received", tags);
        // Same count as the cache's received events, since the store is watched only for the caches.
        FunctionCounter.builder("apiserver_storage_events_received_total", eventsReceived, Counter::count).tags(tags)
                .register(registry);
        this.eventsDispatched = registry.counter("apiserver_watch_cache_events_dispatched", tags);
        this.terminatedWatchers = registry.counter("apiserver_terminated_watchers", tags);
        this.expiredWatches = registry.counter("myriad_cache_expired_watches", tags);
        this.initEvents = registry.counter("apiserver_init_events", tags);
        this.initializations = registry.counter("apiserver_watch_cache_initializations", tags);
        this.initializationErrors = registry.counter("apiserver_watch_cache_initialization_errors", tags);
        this.decodeErrors = registry.counter("apiserver_storage_decode_errors", tags);
        this.initialization = timer("apiserver_watch_cache_initialization_duration", tags, INITIALIZATION_SECONDS);
        this.readWait = timer("apiserver_watch_cache_read_wait", tags, WAIT_SECONDS);
        this.listed = registry.summary("apiserver_cache_list_returned_objects", tags);
    }

    /** A request that outlives its cache must not register series again, since they would never be removed. */
    private MeterRegistry openRegistry() {
        return closed ? new CompositeMeterRegistry() : registry;
    }

    private synchronized Counter counter(String name, Tags with) {
        return openRegistry().counter(name, with);
    }

    private synchronized Timer timer(String name, Tags with, double[] boundsSeconds) {
        Duration[] bounds = new Duration[boundsSeconds.length];
        for (int i = 0; i < bounds.length; i++) {
            bounds[i] = Duration.ofNanos((long) (boundsSeconds[i] * 1e9));
        }
        return Timer.builder(name).tags(with).serviceLevelObjectives(bounds).register(openRegistry());
    }

    /** Registers a gauge that is removed on {@link #close}. */
    <T> void gauge(String name, T of, ToDoubleFunction<T> value) {
        gauges.add(Gauge.builder(name, of, value).tags(tags).strongReference(true).register(registry));
    }

    /** Unregisters the gauges of this cache. */
    synchronized void close() {
        closed = true;
        gauges.forEach(registry::remove);
    }

    /** Counts a list served from the cache, by the index used; {@code index} is empty for a full scan. */
    void list(String index, int returned) {
        counters.computeIfAbsent("list " + index,
                first -> counter("apiserver_cache_list", tags.and("index", index))).increment();
        listed.record(returned);
    }

    /** Counts a consistent read, by whether the cache could serve it. */
    void consistentRead(boolean success) {
        counters.computeIfAbsent("read " + success, first -> counter(
                "apiserver_watch_cache_consistent_read", tags.and("success", Boolean.toString(success), "fallback",
                        "false")))
                .increment();
    }

    /** Counts an Event that was deleted to make room. */
    void evicted(String type) {
        counters.computeIfAbsent("evicted " + type, first -> counter("myriad_evicted_events", Tags.of("type", type)))
                .increment();
    }

    /** Runs a store request and records its latency. */
    <T> T request(String operation, Supplier<T> request) {
        Timer timer = storeRequests.computeIfAbsent(operation,
                first -> timer("etcd_request_duration", tags.and("operation", operation), STORE_SECONDS));
        counters.computeIfAbsent("request " + operation,
                first -> counter("etcd_requests", tags.and("operation", operation))).increment();
        long start = System.nanoTime();
        boolean answered = false;
        try {
            T answer = request.get();
            answered = true;
            return answer;
        } finally {
            long nanos = System.nanoTime() - start;
            timer.record(nanos, TimeUnit.NANOSECONDS);
            RequestContext.current().waitedForStore(nanos);
            if (!answered) {
                counters.computeIfAbsent("error " + operation,
                        first -> counter("etcd_request_errors", tags.and("operation", operation)))
                        .increment();
            }
        }
    }
}
