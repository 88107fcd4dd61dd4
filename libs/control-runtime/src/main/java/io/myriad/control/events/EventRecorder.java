package io.myriad.control.events;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoField;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.FlatEvent;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.ApiResponse;
import io.myriad.control.client.Futures;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.TransportException;
import io.myriad.control.queue.SheddingQueue;
import io.myriad.process.LogMarkers;

/**
 * Sends Events in the background: {@link #record} only adds them to a bounded queue. Warnings are sent first, and a
 * full queue drops its oldest Normal events, or else its oldest Warnings. Dropped events are counted.
 */
public final class EventRecorder implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(EventRecorder.class);

    /** The default memory for queued events: about 20,000. */
    static final long QUEUE_BYTES = 6 << 20;
    /** The approximate size of a queued event without its message. */
    static final int EVENT_BYTES = 240;
    /** Maximum number of in-flight writes. The store commits concurrent writes together. */
    static final int CALLS_MAX = 32;

    /** The events API to write to. Both serve the same objects. */
    public enum Api {
        /** {@code core/v1}, which upstream's controllers use. */
        CORE,
        /** {@code events.k8s.io/v1}, which upstream's scheduler uses. */
        EVENTS
    }

    private record Recorded(Event event, Instant at) {}

    private final ApiClient client;
    private final Api api;
    private final String component;
    private final String instance;
    private final InstantSource clock;
    private final EventCorrelator correlator = new EventCorrelator();
    /** Guarded by itself. */
    private final SheddingQueue<Recorded> queue;
    /** The last in-flight write of each Event, after which its next one is sent. */
    private final Map<String, CompletableFuture<?>> inFlight = new ConcurrentHashMap<>();
    private final Semaphore calls = new Semaphore(CALLS_MAX);
    private final Counter written;
    private final Counter dropped;
    private final Thread sender;

    /**
     * @param component the reporting component, such as {@code deployment-controller}
     * @param instance the reporting instance, such as the host name; upstream's controllers leave it empty
     */
    public EventRecorder(ApiClient client, Api api, String component, String instance, InstantSource clock,
            MeterRegistry registry) {
        this(client, api, component, instance, clock, registry, QUEUE_BYTES);
    }

    /** @param queueBytes the memory for queued events */
    public EventRecorder(ApiClient client, Api api, String component, String instance, InstantSource clock,
            MeterRegistry registry, long queueBytes) {
        this.queue = new SheddingQueue<>(queueBytes, recorded -> EVENT_BYTES + recorded.event.message().length());
        this.client = client;
        this.api = api;
        this.component = component;
        this.instance = instance;
        this.clock = clock;
        this.written = registry.counter("events_written", "component", component);
        this.dropped = registry.counter("events_dropped", "component", component);
        this.sender = Thread.ofVirtual().name("events-" + component).start(this::run);
    }

    /** Records an event. Never blocks or throws. */
    public void record(Event event) {
        if (!RecordedReasons.include(event.reason())) {
            return;
        }
        Recorded recorded = new Recorded(event, clock.instant());
        synchronized (queue) {
            dropped.increment(queue.add(recorded, event.warning()));
            queue.notifyAll();
        }
    }

    private Recorded take() throws InterruptedException {
        synchronized (queue) {
            Recorded next;
            while ((next = queue.poll()) == null) {
                queue.wait();
            }
            return next;
        }
    }

    private void run() {
        try {
            while (true) {
                Recorded next = take();
                try {
                    send(next);
                } catch (RuntimeException | Error e) {
                    failed(next.event, e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the recorder was closed
        }
    }

    private void failed(Event event, Throwable why) {
        dropped.increment();
        if (why instanceof StatusException || why instanceof TransportException) {
            log.debug("event {} of {} not written: {}", event.reason(), event.about(), why.getMessage());
        } else {
            log.error(LogMarkers.MAY_FLOOD, "Failed to write event {} for {}", event.reason(), event.about(), why);
        }
    }

    private void send(Recorded recorded) throws InterruptedException {
        switch (correlator.observe(recorded.event, recorded.at)) {
            case EventCorrelator.Create create -> write(create.observation(), this::create);
            case EventCorrelator.Count count -> write(count.observation(), this::count);
            case EventCorrelator.Drop drop -> dropped.increment();
        }
    }

    private void write(EventCorrelator.Observation observation,
            Function<EventCorrelator.Observation, CompletableFuture<ApiResponse>> request) throws InterruptedException {
        calls.acquire();
        CompletableFuture<Void> done = new CompletableFuture<>();
        CompletableFuture<?> previous = inFlight.put(observation.name(), done);
        CompletableFuture<?> turn = previous == null ? CompletableFuture.completedFuture(null) : previous;
        turn.thenCompose(_ -> request.apply(observation)).whenComplete((response, error) -> {
            inFlight.remove(observation.name(), done);
            calls.release();
            done.complete(null);
            if (error == null) {
                written.increment();
            } else {
                failed(observation.event(), Futures.cause(error));
            }
        });
    }

    private CompletableFuture<ApiResponse> create(EventCorrelator.Observation observation) {
        return request("POST", path(observation).named(""), ApiRequest.PROTOBUF, switch (api) {
            case CORE -> coreEvent(observation).requestBody(FlatEvent.Api.CORE);
            case EVENTS -> newEvent(observation).requestBody(FlatEvent.Api.EVENTS);
        });
    }

    private CompletableFuture<ApiResponse> request(String method, ApiPath path, String contentType, byte[] body) {
        return client.sendAsync(ApiRequest.of(method, path.text()).withBody(contentType, body).withoutResponseBody());
    }

    private CompletableFuture<ApiResponse> count(EventCorrelator.Observation observation) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        switch (api) {
            case CORE -> patch.put("count", observation.count()).put("message", observation.event().message())
                    .put("lastTimestamp", seconds(observation.last()));
            case EVENTS -> patch.putObject("series").put("count", observation.count())
                    .put("lastObservedTime", Timestamps.formatMicro(observation.last()));
        }
        // An Event that has expired, by default after an hour, is created again with its count, as by client-go.
        return request("PATCH", path(observation), PatchType.STRATEGIC.mediaType(), JsonWriter.write(patch))
                .exceptionallyCompose(error -> Futures.cause(error) instanceof StatusException refused
                        && refused.status().reason() == StatusReason.NOT_FOUND
                                ? create(observation)
                                : CompletableFuture.failedFuture(error));
    }

    private FlatEvent coreEvent(EventCorrelator.Observation observation) {
        Event event = observation.event();
        return new FlatEvent(namespace(event), observation.name(), event.about().flat(), related(event), event.type(),
                event.reason(), event.message(), "", component, "", observation.first().getEpochSecond(),
                observation.last().getEpochSecond(), observation.count(), 0, component, instance);
    }

    private FlatEvent newEvent(EventCorrelator.Observation observation) {
        Event event = observation.event();
        long micros = TimeUnit.SECONDS.toMicros(observation.first().getEpochSecond())
                + observation.first().getLong(ChronoField.MICRO_OF_SECOND);
        return new FlatEvent(namespace(event), observation.name(), event.about().flat(), related(event), event.type(),
                event.reason(), event.message(), event.action().isEmpty() ? "Report" : event.action(), "", "", 0, 0, 0,
                micros, component, instance);
    }

    private static FlatEvent.@Nullable Reference related(Event event) {
        ObjectReference related = event.related();
        return related == null ? null : related.flat();
    }

    private ApiPath path(EventCorrelator.Observation observation) {
        return ApiPath.of(api == Api.CORE ? Resources.EVENTS : Resources.NEW_EVENTS)
                .in(namespace(observation.event())).named(observation.name());
    }

    /** Returns an event's namespace, which is {@code default} for cluster-scoped objects. */
    private static String namespace(Event event) {
        String namespace = event.about().namespace();
        return namespace.isEmpty() ? "default" : namespace;
    }

    private static String seconds(Instant time) {
        return Timestamps.format(time);
    }

    @Override
    public void close() {
        sender.interrupt();
    }
}
