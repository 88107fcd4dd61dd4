package io.myriad.apiserver.flowcontrol;

import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.bootstrap.ObjectWriter;
import io.myriad.apiserver.informer.LocalInformer;
import io.myriad.apiserver.isolation.Isolated;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.apiserver.storage.ObjectStorage;

/**
 * Configures flow control from the cluster's FlowSchemas and PriorityLevelConfigurations, and maintains the
 * {@code Dangling} condition of FlowSchemas whose priority level is missing. Several API servers may run it
 * concurrently.
 */
public final class FlowConfigController implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(FlowConfigController.class);
    public static final GroupVersionResource SCHEMAS = new GroupVersionResource(FlowConfiguration.GROUP, "v1",
            "flowschemas");
    public static final GroupVersionResource LEVELS = new GroupVersionResource(FlowConfiguration.GROUP, "v1",
            "prioritylevelconfigurations");
    private static final String MANAGER = "api-priority-and-fairness-config-consumer-v1";
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
    /** The interval at which seat borrowing between priority levels is adjusted. */
    private static final long BORROWING_ADJUSTMENT_SECONDS = 10;

    private final FlowControl control;
    private final ObjectLookup lookup;
    private final ObjectWriter writer;
    private final InstantSource clock;
    private final Semaphore changed = new Semaphore(0);
    private final List<LocalInformer> informers;
    private final CompletableFuture<Void> configured = new CompletableFuture<>();
    private final Thread thread = Thread.ofVirtual().name("flow-configuration").unstarted(this::run);
    private final ScheduledExecutorService timer = Executors
            .newSingleThreadScheduledExecutor(Thread.ofVirtual().name("divide-seats").factory());

    /**
     * @param schemas the storage of {@link #SCHEMAS}
     * @param levels the storage of {@link #LEVELS}
     */
    public FlowConfigController(FlowControl control, ObjectStorage schemas, ObjectStorage levels, ObjectLookup lookup,
            ObjectWriter writer, InstantSource clock) {
        this.control = control;
        this.lookup = lookup;
        this.writer = writer;
        this.clock = clock;
        this.informers = List.of(informer(SCHEMAS, schemas), informer(LEVELS, levels));
    }

    private LocalInformer informer(GroupVersionResource resource, ObjectStorage storage) {
        return new LocalInformer(resource.resource(), storage, LocalInformer.Handler.ofAny(changed::release));
    }

    /** Starts in the background. The future completes when the first configuration has been applied. */
    public Future<Void> start() {
        informers.forEach(LocalInformer::start);
        thread.start();
        timer.scheduleWithFixedDelay(() -> Isolated.run(log, "divide seats", control::divideSeats),
                BORROWING_ADJUSTMENT_SECONDS,
                BORROWING_ADJUSTMENT_SECONDS, TimeUnit.SECONDS);
        return configured;
    }

    private void run() {
        try {
            while (true) {
                changed.acquire();
                changed.drainPermits();
                if (!Isolated.test(log, "follow FlowSchemas, retrying", this::update)) {
                    changed.release();
                    TimeUnit.NANOSECONDS.sleep(RETRY_PAUSE.toNanos());
                }
            }
        } catch (InterruptedException e) {
            log.debug("FlowSchemas are not followed any more");
        }
    }

    /** Returns whether the status of all FlowSchemas is up to date. */
    private boolean update() {
        List<ObjectNode> allLevels = lookup.selectReadable(LEVELS, "", "", "");
        List<ObjectNode> schemas = lookup.selectReadable(SCHEMAS, "", "", "");
        control.configure(FlowConfiguration.of(schemas, allLevels));
        configured.complete(null);
        // Mandatory levels count as present even if their objects were deleted.
        Set<String> levels = new HashSet<>(FlowConfiguration.MANDATORY);
        allLevels.forEach(level -> levels.add(FlowConfiguration.name(level)));
        boolean complete = true;
        for (ObjectNode schema : schemas) {
            complete &= Isolated.run(log, "update the status of FlowSchema " + FlowConfiguration.name(schema),
                    () -> updateStatus(schema, levels));
        }
        return complete;
    }

    private void updateStatus(ObjectNode schema, Set<String> levels) {
        String level = schema.path("spec").path("priorityLevelConfiguration").path("name").asString("");
        ObjectNode wanted = condition(level, levels.contains(level));
        // Confirm with a live read: the cached list may predate this server's last write.
        if (!hasCondition(wanted, schema)
                && !hasCondition(wanted, lookup.current(SCHEMAS, "", FlowConfiguration.name(schema)))) {
            apply(FlowConfiguration.name(schema), wanted);
        }
    }

    private static ObjectNode condition(String level, boolean found) {
        return JsonNodes.FACTORY.objectNode().put("type", "Dangling").put("status", found ? "False" : "True")
                .put("reason", found ? "Found" : "NotFound")
                .put("message", "This FlowSchema references the PriorityLevelConfiguration object named \"" + level
                        + "\" " + (found ? "and it exists" : "but there is no such object"));
    }

    private static boolean hasCondition(ObjectNode wanted, @Nullable ObjectNode schema) {
        return schema != null
                && schema.path("status").path("conditions").valueStream().anyMatch(condition -> wanted.propertyStream()
                        .allMatch(field -> field.getValue().equals(condition.path(field.getKey()))));
    }

    private void apply(String schema, ObjectNode condition) {
        condition.put("lastTransitionTime", clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
        ObjectNode object = JsonNodes.FACTORY.objectNode().put("apiVersion", FlowConfiguration.GROUP + "/v1")
                .put("kind",
                        "FlowSchema");
        object.putObject("metadata").put("name", schema);
        object.putObject("status").putArray("conditions").add(condition);
        try {
            writer.applyStatus(SCHEMAS, object, MANAGER);
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                throw e;
            }
        }
    }

    @Override
    public void close() {
        informers.forEach(LocalInformer::close);
        thread.interrupt();
        timer.shutdownNow();
    }
}
