package io.myriad.control.events;

import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.TransportException;
import io.myriad.process.LogMarkers;

/**
 * Sends Events in the background: {@link #record} only adds them to a bounded queue. When the queue is full, events are
 * dropped and counted.
 *
 * <p>Only a few requests are in flight at a time. On a busy server each takes longer, so events yield to other
 * requests.
 */
public final class EventRecorder implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(EventRecorder.class);

    /** Maximum number of queued events. */
    static final int QUEUE_MAX = 20_000;
    /** Maximum number of in-flight Event creations. */
    static final int CALLS_MAX = 2;
    private static final DateTimeFormatter MICRO_TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'")
            .withZone(ZoneOffset.UTC);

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
    private final LinkedBlockingQueue<Recorded> queue = new LinkedBlockingQueue<>(QUEUE_MAX);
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
        if (!queue.offer(new Recorded(event, clock.instant()))) {
            dropped.increment();
        }
    }

    private void run() {
        try {
            while (true) {
                Recorded next = queue.take();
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
            case EventCorrelator.Create create -> create(create.observation());
            case EventCorrelator.Count count -> count(count.observation());
            case EventCorrelator.Drop drop -> dropped.increment();
        }
    }

    private void create(EventCorrelator.Observation observation) throws InterruptedException {
        calls.acquire();
        CompletableFuture<ObjectNode> created;
        try {
            created = client.createAsync(path(observation).named(""), tree(observation));
        } catch (RuntimeException | Error e) {
            calls.release();
            throw e;
        }
        created.whenComplete((answer, error) -> {
            calls.release();
            if (error == null) {
                written.increment();
            } else {
                failed(observation.event(), error instanceof CompletionException && error.getCause() != null
                        ? error.getCause()
                        : error);
            }
        });
    }

    private ObjectNode tree(EventCorrelator.Observation observation) {
        ObjectNode tree = switch (api) {
            case CORE -> coreEvent(observation);
            case EVENTS -> newEvent(observation);
        };
        tree.withObject("metadata").put("name", observation.name()).put("namespace", namespace(observation.event()));
        return tree;
    }

    private void count(EventCorrelator.Observation observation) throws InterruptedException {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        switch (api) {
            case CORE -> patch.put("count", observation.count()).put("message", observation.event().message())
                    .put("lastTimestamp", seconds(observation.last()));
            case EVENTS -> patch.putObject("series").put("count", observation.count())
                    .put("lastObservedTime", MICRO_TIME.format(observation.last()));
        }
        // Wait for all in-flight creations, which may include this Event's.
        calls.acquire(CALLS_MAX);
        try {
            client.patch(path(observation), PatchType.STRATEGIC, patch);
            written.increment();
            return;
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                throw e;
            }
        } finally {
            calls.release(CALLS_MAX);
        }
        // The Event has expired, by default after an hour.
        create(correlator.restart(observation));
    }

    private ObjectNode coreEvent(EventCorrelator.Observation observation) {
        Event event = observation.event();
        ObjectNode tree = JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Event");
        tree.putObject("metadata");
        tree.set("involvedObject", event.about().tree());
        tree.put("reason", event.reason()).put("message", event.message()).put("type", event.type());
        tree.putObject("source").put("component", component);
        tree.put("firstTimestamp", seconds(observation.first())).put("lastTimestamp", seconds(observation.last()))
                .put("count", observation.count()).put("reportingComponent", component)
                .put("reportingInstance", instance);
        if (event.related() != null) {
            tree.set("related", event.related().tree());
        }
        return tree;
    }

    private ObjectNode newEvent(EventCorrelator.Observation observation) {
        Event event = observation.event();
        ObjectNode tree = JsonNodeFactory.instance.objectNode().put("apiVersion", "events.k8s.io/v1").put("kind",
                "Event");
        tree.putObject("metadata");
        tree.put("eventTime", MICRO_TIME.format(observation.first())).put("reportingController", component)
                .put("reportingInstance", instance).put("action", event.action().isEmpty() ? "Report" : event.action())
                .put("reason", event.reason());
        tree.set("regarding", event.about().tree());
        if (event.related() != null) {
            tree.set("related", event.related().tree());
        }
        tree.put("note", event.message()).put("type", event.type());
        return tree;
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
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    @Override
    public void close() {
        sender.interrupt();
    }
}
