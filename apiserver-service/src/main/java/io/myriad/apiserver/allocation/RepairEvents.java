package io.myriad.apiserver.allocation;

import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.bootstrap.ObjectWriter;
/**
 * Reports the findings of repairs as Warning Events, with upstream's reasons and messages. An Event's name derives from
 * its content, so several API servers create it only once. Not thread-safe.
 */
final class RepairEvents {
    private static final Logger log = LoggerFactory.getLogger(RepairEvents.class);
    private static final GroupVersionResource EVENTS = new GroupVersionResource("", "v1", "events");
    /** The maximum number of Events between two calls of {@link #forget}. */
    private static final int EVENTS_MAX = 1_000;

    /** The object of an Event. */
    record Subject(String apiVersion, String kind, String namespace, String name, String uid) {}

    record Warning(String controller, String action, Subject subject, String reason, String message) {}

    private final ObjectWriter writer;
    private final InstantSource clock;
    private final Set<Warning> known = new HashSet<>();
    private final Queue<Warning> pending = new ArrayDeque<>();
    private final AtomicLong count = new AtomicLong();

    RepairEvents(ObjectWriter writer, InstantSource clock) {
        this.writer = writer;
        this.clock = clock;
    }

    /** Queues a warning, so that an unavailable store of Events does not prevent a repair. */
    void add(Warning warning) {
        if (known.size() < EVENTS_MAX && pending.size() < EVENTS_MAX && known.add(warning)) {
            Subject subject = warning.subject;
            log.warn("{} {}: {}", subject.kind,
                    subject.namespace.isEmpty() ? subject.name : subject.namespace + "/" + subject.name,
                    warning.message);
            pending.add(warning);
            count.incrementAndGet();
        }
    }

    /** Returns the number of warnings so far. Any thread may call it. */
    long count() {
        return count.get();
    }

    /** Lets lasting problems be reported again, since Events expire. */
    void forget() {
        known.clear();
    }

    /** Writes the queued Events. One that fails is dropped. */
    void flush() {
        for (Warning warning = pending.poll(); warning != null; warning = pending.poll()) {
            String namespace = warning.subject.namespace.isEmpty() ? "default" : warning.subject.namespace;
            try {
                writer.create(EVENTS, namespace, event(warning));
            } catch (StatusException e) {
                if (e.status().reason() != StatusReason.ALREADY_EXISTS) {
                    throw e;
                }
            }
        }
    }

    private ObjectNode event(Warning warning) {
        Subject subject = warning.subject;
        String now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
        ObjectNode event = JsonNodes.FACTORY.objectNode().put("apiVersion", "v1").put("kind", "Event")
                .put("type", "Warning").put("reason", warning.reason).put("message", warning.message)
                .put("action", warning.action).put("reportingComponent", warning.controller).put("count", 1)
                .put("firstTimestamp", now).put("lastTimestamp", now);
        event.putObject("metadata").put("name",
                subject.name.replace(':', '-') + "." + Integer.toHexString((subject.uid + warning.message).hashCode()));
        event.putObject("source").put("component", warning.controller);
        event.putObject("involvedObject").put("apiVersion", subject.apiVersion).put("kind", subject.kind)
                .put("namespace", subject.namespace).put("name", subject.name).put("uid", subject.uid);
        return event;
    }
}
