package io.myriad.hollow.pod;

import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.hollow.model.NodeView;
import io.myriad.hollow.model.PodRequirements;
import io.myriad.hollow.model.PodSpec;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.time.TimingWheel;

/**
 * Manages one pod on a simulated kubelet: admits it, applies its updates, reports its status and deletes it.
 *
 * <pre>
 *   NEW --admitted--> ACTIVE --containers stopped for good--> ENDED --pod is terminating--> REMOVING --> gone
 *    \--rejected---------------------------------------------^
 * </pre>
 *
 * <p>While the pod is active, its {@link PodRuntime} drives its status. Pods that were running before this process
 * started are adopted. If the status in the API differs from the kubelet's, because another client changed it or a
 * write was lost, it is written again.
 */
final class PodWorker {
    private static final Logger log = LoggerFactory.getLogger(PodWorker.class);

    private enum State {
        NEW, ACTIVE, ENDED, REMOVING
    }

    private final NodePods node;
    private final PodWrites writes = new PodWrites(this);
    /** The pod as last received from the API server. */
    private PodView pod;
    private State state = State.NEW;
    /** Null if the pod has not been admitted, or had ended before this process started. */
    private @Nullable PodRuntime runtime;
    /** Why the pod was rejected or abandoned. */
    private @Nullable PodFailure failure;
    /** Whether the pod failed with an unexpected error, leaving the state of its containers unknown. */
    private boolean abandoned;

    PodWorker(PodView pod, NodePods node) {
        this.pod = pod;
        this.node = node;
    }

    NodePods node() {
        return node;
    }

    /** Returns the last observed state of the pod. */
    PodView pod() {
        return pod;
    }

    /** Returns the pod's spec with the resources that the node has allocated. */
    PodSpec allocated() {
        return runtime == null ? pod.spec() : runtime.allocated();
    }

    /** Whether the pod counts against the node's resources and host ports. The scheduler ignores terminal pods. */
    boolean holdsResources() {
        return state == State.ACTIVE && !pod.hasEnded();
    }

    /** Whether the pod is active, and its containers are not being stopped for good. */
    boolean isEvictable() {
        return state == State.ACTIVE && runtime != null && !runtime.isEnding();
    }

    // ---- inputs

    /** Handles the addition or an update of the pod. */
    void seen(PodView now) {
        PodView before = pod;
        pod = now;
        if (!now.problem().isEmpty()) {
            abandon(now.problem());
        }
        switch (state) {
            case NEW -> admit(node.view(), false);
            case ACTIVE -> run(active -> active.follow(before));
            case ENDED -> removeIfTerminating();
            case REMOVING -> {
            }
        }
        compare();
    }

    /**
     * Admits, adopts or rejects a new pod.
     *
     * @param current whether the Node was read after the pod was seen. Otherwise it is read before a rejection, because
     *        the scheduler may have seen a newer Node than this kubelet.
     */
    void admit(NodeView view, boolean current) {
        if (state != State.NEW) {
            return;
        }
        if (pod.hasEnded()) {
            end();
            return;
        }
        PodRequirements required = pod.terminating() ? null : pod.requirements();
        if (required != null) {
            PodAdmission admission = node.admission(view, this);
            PodFailure rejection = admission.check(pod.spec(), required);
            if (rejection != null && !current) {
                node.admitAfterReadingNode(this);
                return;
            }
            if (rejection != null) {
                reject(rejection);
                return;
            }
            admission.reportUnlistedResources(pod.spec(), required);
            reportInvalidAnnotations();
        }
        runtime = new PodRuntime(this);
        state = State.ACTIVE;
        run(PodRuntime::begin);
    }

    private void reject(PodFailure why) {
        failure = new PodFailure(why.reason(), "Pod was rejected: " + why.message());
        node.events.warning(pod, why.reason(), why.message());
        report();
        end();
    }

    void reportInvalidAnnotations() {
        for (String problem : pod.spec().behavior().problems()) {
            node.events.warning(pod, "InvalidAnnotation", problem);
        }
    }

    /** Passes an input to the runtime if the pod is active. An exception fails only this pod. */
    void run(Consumer<PodRuntime> input) {
        PodRuntime active = runtime;
        if (state == State.ACTIVE && active != null) {
            guard(worker -> input.accept(active));
        }
    }

    /** Evicts the pod as under a hard eviction threshold, which grants no grace period. */
    void evict(PodFailure why) {
        run(active -> active.evict(why));
    }

    /** Sets a timer whose task is {@linkplain #guard guarded}. */
    TimingWheel.Timer after(long delayMillis, Runnable task) {
        return node.context.wheel().after(delayMillis, () -> guard(worker -> task.run()));
    }

    // ---- ending

    /** Releases what the pod holds, and deletes it if it is terminating. */
    void end() {
        release();
        removeIfTerminating();
    }

    private void release() {
        state = State.ENDED;
        if (runtime != null) {
            runtime.close();
        }
    }

    private void removeIfTerminating() {
        if (pod.terminating()) {
            state = State.REMOVING;
            writes.delete();
        }
    }

    /** Stops simulating the pod, because it was removed from the API or its node is no longer simulated here. */
    void gone() {
        writes.close();
        release();
    }

    /** Runs an action for this pod. An exception fails only this pod. */
    void guard(Consumer<PodWorker> action) {
        try {
            action.accept(this);
        } catch (RuntimeException | Error e) {
            abandon(e);
        }
    }

    void abandon(Throwable error) {
        log.error("Unexpected error for pod {}/{}", pod.namespace(), pod.name(), error);
        abandon(error.toString());
    }

    void abandon(String error) {
        if (abandoned) {
            return;
        }
        abandoned = true;
        PodFailure why = PodFailure.unexpected(error);
        failure = why;
        if (!pod.hasEnded()) {
            report();
        }
        end();
        try {
            node.events.warning(pod, why.reason(), why.message());
        } catch (RuntimeException | Error e) {
            log.error("Failed to record an event for pod {}/{}", pod.namespace(), pod.name(), e);
        }
    }

    // ---- status

    /** Immediately reverts status changes made by other clients. */
    void compare() {
        if (writes.isOverwritten(isStatusCurrent()) && node.isReported()) {
            correct();
        }
    }

    /** Periodic check for status differences that no watch event revealed. */
    void review() {
        if (runtime != null) {
            runtime.retryResize();
        }
        if (!writes.isInSync() && writes.isLost(isStatusCurrent())) {
            correct();
        }
    }

    private boolean isStatusCurrent() {
        return switch (state) {
            case NEW -> true;
            case ACTIVE -> runtime == null || runtime.isStatusCurrent();
            case ENDED -> pod.hasEnded();
            // With a grace period of zero, only finalizers keep the pod.
            case REMOVING -> pod.graceSeconds() == 0;
        };
    }

    private void correct() {
        switch (state) {
            case REMOVING -> writes.delete();
            case ACTIVE -> run(PodRuntime::correctStatus);
            case NEW, ENDED -> report();
        }
    }

    /** Returns a patch with the complete status. */
    ObjectNode status() {
        if (failure == null) {
            return runtime == null ? PodStatuses.generation(pod) : PodStatuses.of(pod, runtime.run());
        }
        long now = node.context.clock().millis();
        return abandoned ? PodStatuses.abandoned(pod, failure, now) : PodStatuses.rejected(pod, failure, now);
    }

    /** Writes the complete status. */
    void report() {
        writes.patch(this::status);
    }

    PodWrites writes() {
        return writes;
    }
}
