package io.myriad.check.run;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;

import tools.jackson.databind.node.ArrayNode;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.check.launch.Fault;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.TransportException;
import io.myriad.throwaway.Undo;

/** Injects the fault of one run. */
final class Injector implements Recording.Listener {
    private static final Duration OUTAGE = Duration.ofSeconds(2);
    private static final Duration DELAY = Duration.ofMillis(1500);

    private final Fault fault;
    private final Traffic traffic;
    private final ApiClient client;
    private final Target target;
    private final AtomicInteger effectiveWrites = new AtomicInteger();
    private final AtomicInteger conditionalWrites = new AtomicInteger();
    private final Deque<Undo> undo = new ArrayDeque<>();
    private volatile boolean holding;
    private volatile String failure = "";

    /** The run into which the fault goes. */
    interface Target {
        void kill();

        /** The operator is cut off for this time, after which it has to reopen its watches. */
        void disconnecting(Duration duration);

        /** The fault takes effect now. */
        void injected();
    }

    Injector(Fault fault, Traffic traffic, ApiClient client, Target target) {
        this.fault = fault;
        this.traffic = traffic;
        this.client = client;
        this.target = target;
    }

    private boolean concerns(RequestInfo watch) {
        return Recording.keyOf(watch).groupResource().equals(fault.resource());
    }

    synchronized void beforeRun() {
        if (fault.kind() == Fault.Kind.DELAY) {
            undo.add(traffic.watches.delay(watch -> {
                if (concerns(watch)) {
                    target.injected();
                }
                return concerns(watch);
            }, DELAY));
        }
    }

    void beforeStep() {
        if (fault.kind() == Fault.Kind.EXPIRE) {
            traffic.watches.hold(this::concerns);
            holding = true;
        }
    }

    /** Whether watches are held back, until {@link #release}. */
    boolean isHolding() { return holding; }

    void release() {
        holding = false;
        target.disconnecting(Duration.ZERO);
        if (traffic.watches.expire(this::concerns) > 0) {
            target.injected();
        }
    }

    @Override
    public void beforeConditionalWrite(String resource, ApiPath object) {
        if (fault.kind() == Fault.Kind.CONFLICT && (fault.resource().isEmpty() || fault.resource().equals(resource))
                && conditionalWrites.incrementAndGet() == fault.write()) {
            touch(object);
        }
    }

    /** Returns the server's reason for rejecting the last attempt to inject the fault, or empty. */
    String failure() {
        return failure;
    }

    /** Causes a real conflict, with its watch event. Only the managed fields change, which no operator copies. */
    private void touch(ApiPath object) {
        ArrayNode patch = JsonNodes.FACTORY.arrayNode();
        patch.addObject().put("op", "add").put("path", "/metadata/managedFields/-").putObject("value")
                .put("manager", "myriad-conflict").put("operation", "Update").put("fieldsType", "FieldsV1")
                .put("apiVersion", object.resource().apiVersion()).putObject("fieldsV1").putObject("f:metadata")
                .putObject("f:annotations").putObject("f:myriad.io/conflict");
        try {
            client.patch(object, PatchType.JSON, patch);
            target.injected();
        } catch (StatusException e) {
            // The next write gets the conflict instead.
            conditionalWrites.decrementAndGet();
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                failure = e.status().message();
            }
        } catch (TransportException e) {
            conditionalWrites.decrementAndGet();
            failure = String.valueOf(e.getMessage());
        }
    }

    @Override
    public void afterEffectiveWrite() {
        int write = effectiveWrites.incrementAndGet();
        if (fault.equals(Fault.at(Fault.Kind.CRASH, write))) {
            target.injected();
            target.kill();
        } else if (fault.equals(Fault.at(Fault.Kind.OUTAGE, write))) {
            target.injected();
            target.disconnecting(OUTAGE);
            beginOutage();
        }
    }

    private synchronized void beginOutage() {
        try {
            undo.add(traffic.outages.begin(OUTAGE));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    synchronized void afterRun() throws IOException, InterruptedException {
        while (!undo.isEmpty()) {
            undo.pop().run();
        }
    }
}
