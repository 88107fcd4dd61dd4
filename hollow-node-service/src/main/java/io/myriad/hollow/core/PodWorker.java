package io.myriad.hollow.core;

import java.util.List;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Manages one pod on a simulated kubelet: admits it, applies its updates, reports its status and deletes it.
 *
 * <pre>
 *   NEW --admitted--> ACTIVE --containers stopped for good--> ENDED --pod is terminating--> REMOVING --> gone
 *    \--rejected---------------------------------------------^
 * </pre>
 *
 * <p>While the pod is active, every input and timer leads to a {@link PodSync} over its sandbox and containers. Pods
 * that were running before this process started are adopted. If the status in the API differs from the kubelet's,
 * because another client changed it or a write was lost, it is written again.
 */
final class PodWorker {
    private static final Logger log = LoggerFactory.getLogger(PodWorker.class);

    private enum State {
        NEW, ACTIVE, ENDED, REMOVING
    }

    private final NodePods node;
    private final PodSandbox sandbox = new PodSandbox();
    private final PodContainers containers;
    private final PodWrites writes = new PodWrites(this);
    private @Nullable PodCommandState commands;
    private @Nullable ReferenceLookups lookups;
    private @Nullable PodResize resize;
    /** The pod as last received from the API server. */
    private PodView pod;
    /** The pod's spec, with the resources that the node has allocated. */
    private PodSpec allocated;
    private State state = State.NEW;
    private @Nullable PodFailure failure;
    /** Whether the pod failed with an unexpected error, leaving the state of its containers unknown. */
    private boolean abandoned;
    /** When the kubelet admitted the pod, or 0. */
    private long accepted;
    /** When the pod's readiness last changed, or when it ended. */
    private long lastTransition;
    /** The time of the last sync. It keeps timers going if the clock is set back. */
    private long time;
    /** Whether the status has changed since the last write was scheduled. */
    private boolean changed;
    private TimingWheel.@Nullable Timer timer;

    PodWorker(PodView pod, NodePods node) {
        this.pod = pod;
        this.node = node;
        ReportedStatus.Allocated reported = pod.reported().allocated();
        this.allocated = reported == null
                ? pod.spec()
                : pod.spec().withResources(reported.total(), pod.spec().memoryLimit(), reported.containers());
        this.containers = new PodContainers(pod, allocated);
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
        return allocated;
    }

    PodSandbox sandbox() {
        return sandbox;
    }

    @Nullable
    PodCommandState commands() {
        return commands;
    }

    ReferenceLookups lookups() {
        if (lookups == null) {
            lookups = new ReferenceLookups(this);
        }
        return lookups;
    }

    /** Whether the pod counts against the node's resources and host ports. The scheduler ignores terminal pods. */
    boolean holdsResources() {
        return state == State.ACTIVE && !pod.hasEnded();
    }

    /** Whether the pod is active, and its containers are not being stopped for good. */
    boolean isEvictable() {
        return state == State.ACTIVE && !containers.areEnding();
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
            case ACTIVE -> follow(before);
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
            allocated = pod.spec();
            PodAdmission admission = node.admission(view, this);
            PodFailure rejection = admission.check(allocated, required);
            if (rejection != null && !current) {
                node.admitAfterReadingNode(this);
                return;
            }
            if (rejection != null) {
                reject(rejection);
                return;
            }
            admission.reportUnlistedResources(allocated, required);
            reportInvalidAnnotations();
        }
        state = State.ACTIVE;
        sync(this::begin);
    }

    private void reject(PodFailure why) {
        failure = new PodFailure(why.reason(), "Pod was rejected: " + why.message());
        node.events.warning(pod, why.reason(), why.message());
        report();
        end();
    }

    private void begin(PodSync sync) {
        accepted = pod.startTimeMillis() > 0 ? pod.startTimeMillis() : sync.now;
        lastTransition = Math.max(accepted, pod.startedMillis());
        if (pod.address().isEmpty()) {
            sandbox.createAt(sync.now + node.context.profile().podStartMillis());
            sync.change();
        } else {
            sandbox.adopt(this, lastTransition);
            writes.assumeObserved();
        }
        requestCommands();
        if (pod.reported().allocated() != null) {
            allocate(sync);
            sync.change();
        }
        stopIfTerminating(sync);
    }

    private void follow(PodView before) {
        boolean specChanged = !before.spec().equals(pod.spec());
        if (requestCommands() || specChanged || before.terminating() != pod.terminating() || pod.hasEnded()) {
            sync(sync -> {
                if (specChanged) {
                    applySpec(sync);
                }
                stopIfTerminating(sync);
            });
        }
        if (state != State.ACTIVE || containers.areEnding()) {
            return;
        }
        if (!before.gateProblem().equals(pod.gateProblem()) && containers.areReady()) {
            lastTransition = now();
            writes.patchPart(() -> PodStatuses.readiness(pod, run()));
        } else if (!specChanged && before.generation() != pod.generation()) {
            writes.patchPart(() -> PodStatuses.generation(pod));
        }
    }

    private void applySpec(PodSync sync) {
        boolean annotated = !allocated.behavior().equals(pod.spec().behavior());
        if (resize != null || !pod.spec().hasResourcesOf(allocated)) {
            allocate(sync);
        } else {
            allocated = pod.spec();
        }
        if (annotated) {
            reportInvalidAnnotations();
            containers.annotationsChanged(allocated);
        }
        sync.change();
    }

    private void allocate(PodSync sync) {
        if (resize == null) {
            resize = new PodResize();
        }
        allocated = resize.allocate(this, sync);
    }

    /** Retries a resize that waits for room on the node. */
    void retryResize() {
        if (resize != null && resize.isDeferred()) {
            sync(this::allocate);
        }
    }

    private void reportInvalidAnnotations() {
        for (String problem : pod.spec().behavior().problems()) {
            node.events.warning(pod, "InvalidAnnotation", problem);
        }
    }

    /** Has the pod's commands interpreted if they are new. Returns whether they are. */
    private boolean requestCommands() {
        PodCommands wanted = pod.commands();
        if (wanted == null || (commands != null && commands.isFor(wanted))) {
            return false;
        }
        cancelCommands();
        commands = new PodCommandState(this, wanted);
        return true;
    }

    private void cancelCommands() {
        if (commands != null) {
            commands.cancel();
            commands = null;
        }
    }

    /** Applies the outcome of the pod's commands. */
    void commandsRun(NodeInput.CommandsRun result) {
        if (commands == null || commands.learn(result.outcome(), now())) {
            sync();
        } else {
            abandon(result.problem());
        }
    }

    /** Ends a running container whose process has exited in a session of a client. */
    void containerExited(String container, int exitCode) {
        sync(sync -> containers.exit(container, exitCode, sync));
    }

    /** Restarts the containers as their restart rules allow, because the node has rebooted. */
    void reboot() {
        sync(containers::reboot);
    }

    /** Evicts the pod as under a hard eviction threshold, which grants no grace period. */
    void evict(PodFailure why) {
        if (isEvictable()) {
            sync(sync -> fail(why, EventType.WARNING, 0, sync));
        }
    }

    // ---- syncing

    /** Takes the steps that are due. */
    void sync() {
        sync(sync -> {});
    }

    /** Applies a change, then takes the steps that are due. */
    private void sync(Consumer<PodSync> change) {
        if (state != State.ACTIVE) {
            return;
        }
        PodSync sync = new PodSync(this, now());
        boolean wasReady = isReady();
        change.accept(sync);
        failIfDue(sync);
        if (!containers.areEnding()) {
            sandbox.sync(this, sync);
        }
        containers.sync(sandbox.isCreated() && !node.isRebooting(), sync);
        if (resize != null) {
            resize.sync(this, containers.all(), sync);
        }
        if (lookups != null && lookups.isIdle()) {
            lookups = null;
        }
        boolean ended = containers.haveEnded();
        if (ended || wasReady != isReady()) {
            lastTransition = sync.now;
        }
        changed |= sync.hasChanged();
        if (changed && (ended || !sync.awaitsLookup())) {
            report();
        }
        if (ended) {
            end();
        } else {
            wakeAt(sync.next());
        }
    }

    private void failIfDue(PodSync sync) {
        if (containers.areEnding()) {
            return;
        }
        long deadline = allocated.activeDeadlineSeconds();
        if (deadline >= 0 && sync.isDue(accepted + PodSync.millis(deadline))) {
            fail(PodFailure.DEADLINE_EXCEEDED, EventType.NORMAL, allocated.graceMillis(), sync);
        } else if (sync.isDue(containers.evictionTime(allocated.behavior()))) {
            fail(PodFailure.EVICTED, EventType.WARNING, 0, sync);
            containers.kill(sync);
        }
    }

    private void fail(PodFailure why, EventType type, long graceMillis, PodSync sync) {
        failure = why;
        node.events.record(pod, type, why.reason(), why.message());
        containers.stop(graceMillis, sync);
        sync.change();
    }

    private void stopIfTerminating(PodSync sync) {
        if (pod.terminating() || pod.hasEnded()) {
            containers.stop(pod.terminating() ? PodSync.millis(pod.graceSeconds()) : allocated.graceMillis(), sync);
        }
    }

    private long now() {
        time = Math.max(time, node.context.clock().millis());
        return time;
    }

    private void wakeAt(long due) {
        if (timer != null) {
            timer.cancel();
        }
        timer = due == PodSync.NEVER ? null : after(due - time, () -> {
            time = Math.max(time, due);
            sync();
        });
    }

    /** Sets a timer whose task is {@linkplain #guard guarded}. */
    TimingWheel.Timer after(long delayMillis, Runnable task) {
        return node.context.wheel().after(delayMillis, () -> guard(worker -> task.run()));
    }

    // ---- ending

    /** Releases what the pod holds, and deletes it if it is terminating. */
    private void end() {
        release();
        removeIfTerminating();
    }

    private void release() {
        boolean active = state == State.ACTIVE;
        state = State.ENDED;
        wakeAt(PodSync.NEVER);
        cancelCommands();
        if (active) {
            sandbox.release(this);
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
        retryResize();
        if (!writes.isInSync() && writes.isLost(isStatusCurrent())) {
            correct();
        }
    }

    private boolean isStatusCurrent() {
        return switch (state) {
            case NEW -> true;
            case ACTIVE -> !sandbox.isCreated() || containers.areEnding()
                    || (areContainersAsReported() && pod.ready() == (isReady() && pod.gateProblem().isEmpty()));
            case ENDED -> pod.hasEnded();
            // With a grace period of zero, only finalizers keep the pod.
            case REMOVING -> pod.graceSeconds() == 0;
        };
    }

    private boolean areContainersAsReported() {
        return pod.phase().equals(phase()) && containers.areRunning() == (pod.startedMillis() > 0)
                && pod.address().equals(sandbox.address());
    }

    private void correct() {
        if (state == State.REMOVING) {
            writes.delete();
        } else if (state == State.ACTIVE && isReady() && areContainersAsReported()) {
            lastTransition = now();
            writes.patchPart(() -> PodStatuses.readiness(pod, run()));
        } else {
            report();
        }
    }

    private boolean isReady() { return failure == null && containers.areReady(); }

    private String phase() {
        if (pod.hasEnded()) {
            return pod.phase();
        }
        return failure != null && containers.haveEnded() ? "Failed" : containers.phase();
    }

    private PodRun run() {
        List<String> addresses = allocated.hostNetwork()
                ? node.hostAddresses()
                : node.addresses().withOtherFamily(sandbox.address());
        return new PodRun(allocated, phase(), failure, node.hostAddresses(),
                sandbox.isCreated() ? addresses : List.of(), accepted, sandbox.createdAt(), lastTransition, containers,
                resize, !allocated.windows() && !node.isWindows());
    }

    /** Returns a patch with the complete status. */
    ObjectNode status() {
        if (failure != null && abandoned) {
            return PodStatuses.abandoned(pod, failure, now());
        }
        return failure != null && accepted == 0
                ? PodStatuses.rejected(pod, failure, now())
                : PodStatuses.of(pod, run());
    }

    private void report() {
        changed = false;
        writes.patch(this::status);
    }

    PodWrites writes() {
        return writes;
    }
}
