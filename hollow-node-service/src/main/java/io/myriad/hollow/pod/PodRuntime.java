package io.myriad.hollow.pod;

import java.util.List;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.api.EventType;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.container.PodContainers;
import io.myriad.hollow.container.SyncPass;
import io.myriad.hollow.model.PodCommands;
import io.myriad.hollow.model.PodSpec;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.model.ReportedStatus;
import io.myriad.hollow.time.Millis;
import io.myriad.hollow.time.TimingWheel;
import io.myriad.model.simulation.Assumption;

/**
 * Runs an admitted pod until its containers have stopped for good. Every input and timer leads to a {@link PodSync}
 * over the pod's sandbox and containers. Times are epoch milliseconds.
 */
final class PodRuntime {
    private final PodWorker worker;
    private final PodSandbox sandbox = new PodSandbox();
    private final PodContainers containers;
    private @Nullable PodCommandState commands;
    private @Nullable ReferenceLookups lookups;
    private @Nullable PodResize resize;
    /** The pod's spec, with the resources that the node has allocated. */
    private PodSpec allocated;
    private @Nullable PodFailure failure;
    /** When the kubelet admitted the pod. */
    private final long accepted;
    /** When the pod's readiness last changed, or when it ended. */
    private long lastTransition;
    /** The time of the last sync. It keeps timers going if the clock is set back. */
    private long time;
    /** Whether the status has changed since the last write was scheduled. */
    private boolean changed;
    /** Whether the containers stay as the status reported them, for {@link Assumption#UNCHANGED}. */
    private boolean held;
    private boolean closed;
    private TimingWheel.@Nullable Timer timer;

    /** Creates the runtime in the state that the pod's status reports. */
    PodRuntime(PodWorker worker) {
        PodView pod = worker.pod();
        ReportedStatus.Allocated reported = pod.reported().allocated();
        this.worker = worker;
        this.allocated = reported == null
                ? pod.spec()
                : pod.spec().withResources(reported.total(), pod.spec().memoryLimit(), reported.containers());
        this.containers = new PodContainers(pod, allocated);
        this.held = pod.startTimeMillis() > 0 && allocated.behavior().assumption() == Assumption.UNCHANGED;
        this.accepted = pod.startTimeMillis() > 0 ? pod.startTimeMillis() : now();
        this.lastTransition = Math.max(accepted, pod.startedMillis());
    }

    PodWorker worker() {
        return worker;
    }

    /** Returns the pod's spec with the resources that the node has allocated. */
    PodSpec allocated() {
        return allocated;
    }

    /** Returns the pod's primary IP, or empty. */
    String address() {
        return sandbox.address();
    }

    @Nullable
    PodCommandState commands() {
        return commands;
    }

    ReferenceLookups lookups() {
        if (lookups == null) {
            lookups = new ReferenceLookups(worker);
        }
        return lookups;
    }

    /** Whether the containers are being stopped for good, or have been. */
    boolean isEnding() {
        return containers.areEnding();
    }

    // ---- inputs

    /** Starts a new pod, or continues one that has an IP. */
    void begin() {
        sync(sync -> {
            if (worker.pod().address().isEmpty()) {
                sandbox.createAt(sync.now() + node().context.profile().podStartMillis());
                sync.change();
            } else {
                sandbox.adopt(worker, lastTransition);
                worker.writes().assumeObserved();
            }
            requestCommands();
            if (worker.pod().reported().allocated() != null) {
                allocate(sync);
                sync.change();
            }
            stopIfTerminating(sync);
        });
    }

    /** Applies an update of the pod. */
    void follow(PodView before) {
        PodView pod = worker.pod();
        boolean specChanged = !before.spec().equals(pod.spec());
        if (requestCommands() || specChanged || before.terminating() != pod.terminating() || pod.hasEnded()) {
            sync(sync -> {
                if (specChanged) {
                    applySpec(pod.spec(), sync);
                }
                stopIfTerminating(sync);
            });
        }
        if (closed || isEnding()) {
            return;
        }
        if (!before.gateProblem().equals(pod.gateProblem()) && isReady()) {
            reportReadiness();
        } else if (!specChanged && before.generation() != pod.generation()) {
            worker.writes().patchPart(() -> PodStatuses.generation(worker.pod()));
        }
    }

    private void applySpec(PodSpec wanted, PodSync sync) {
        held = false;
        boolean annotated = !allocated.behavior().equals(wanted.behavior());
        if (resize != null || !wanted.hasResourcesOf(allocated)) {
            allocate(sync);
        } else {
            allocated = wanted;
        }
        if (annotated) {
            worker.reportInvalidAnnotations();
            containers.annotationsChanged(allocated);
        }
        sync.change();
    }

    private void allocate(PodSync sync) {
        if (resize == null) {
            resize = new PodResize();
        }
        allocated = resize.allocate(worker, sync);
    }

    /** Retries a resize that waits for room on the node. */
    void retryResize() {
        if (resize != null && resize.isDeferred()) {
            sync(this::allocate);
        }
    }

    /** Has the pod's commands interpreted if they are new. Returns whether they are. */
    private boolean requestCommands() {
        PodCommands wanted = worker.pod().commands();
        if (wanted == null && commands != null
                && !(commands.isFor(PodCommands.NONE) && worker.pod().spec().behavior().isInterpreted())) {
            cancelCommands(); // a new image, limit or annotation has left nothing to evaluate
            return true;
        }
        if (wanted == null || (commands != null && commands.isFor(wanted))) {
            return false;
        }
        cancelCommands();
        commands = new PodCommandState(worker, wanted);
        return true;
    }

    /** See {@link SyncPass#reevaluate}. */
    void reevaluate(boolean always) {
        if (commands == null && always) {
            commands = new PodCommandState(worker, PodCommands.NONE);
        }
        if (commands != null) {
            commands.invalidate(always);
        }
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
            worker.abandon(result.problem());
        }
    }

    /** Ends a running container because a client's exec or attach session has made its main process exit. */
    void containerExited(String container, int exitCode) {
        if (!held) {
            sync(sync -> containers.exit(container, exitCode, sync));
        }
    }

    /** Restarts the containers as their restart rules allow, because the node has rebooted. */
    void reboot() {
        held = false;
        sync(containers::reboot);
    }

    /** Evicts the pod as under a hard eviction threshold, which grants no grace period. */
    void evict(PodFailure why) {
        if (!isEnding()) {
            sync(sync -> fail(why, EventType.WARNING, 0, sync));
        }
    }

    /** Stops all timers, and frees the pod's address and volumes. */
    void close() {
        if (!closed) {
            closed = true;
            wakeAt(Millis.NEVER);
            cancelCommands();
            sandbox.release(worker);
        }
    }

    // ---- syncing

    /** Takes the steps that are due. */
    void sync() {
        sync(sync -> {});
    }

    /** Applies a change, then takes the steps that are due. */
    private void sync(Consumer<PodSync> change) {
        if (closed) {
            return;
        }
        PodSync sync = new PodSync(this, now());
        boolean wasReady = isReady();
        change.accept(sync);
        if (held && !isEnding()) {
            return;
        }
        failIfDue(sync);
        if (!isEnding()) {
            sandbox.sync(worker, sync);
        }
        containers.sync(sandbox.isCreated() && !node().isRebooting(), sync);
        if (resize != null) {
            resize.sync(worker, containers.all(), sync);
        }
        if (lookups != null && lookups.isIdle()) {
            lookups = null;
        }
        boolean ended = containers.haveEnded();
        if (ended || wasReady != isReady()) {
            lastTransition = sync.now();
        }
        changed |= sync.hasChanged();
        if (changed && (ended || !sync.awaitsLookup())) {
            changed = false;
            worker.report();
        }
        if (ended) {
            worker.end();
        } else {
            wakeAt(sync.next());
        }
    }

    private void failIfDue(PodSync sync) {
        if (isEnding()) {
            return;
        }
        long deadline = allocated.activeDeadlineSeconds();
        if (deadline >= 0 && sync.isDue(accepted + Millis.ofSeconds(deadline))) {
            fail(PodFailure.DEADLINE_EXCEEDED, EventType.NORMAL, allocated.graceMillis(), sync);
        } else if (sync.isDue(containers.evictionTime(allocated.behavior()))) {
            fail(PodFailure.EVICTED, EventType.WARNING, 0, sync);
            containers.kill(sync);
        }
    }

    private void fail(PodFailure why, EventType type, long graceMillis, PodSync sync) {
        failure = why;
        node().events.record(worker.pod(), type, why.reason(), why.message());
        containers.stop(graceMillis, sync);
        sync.change();
    }

    /** A pod is also stopped if another client has given it a terminal phase. */
    private void stopIfTerminating(PodSync sync) {
        PodView pod = worker.pod();
        if (pod.terminating() || pod.hasEnded()) {
            containers.stop(pod.terminating() ? Millis.ofSeconds(pod.graceSeconds()) : allocated.graceMillis(), sync);
        }
    }

    private long now() {
        time = Math.max(time, node().context.clock().millis());
        return time;
    }

    private void wakeAt(long due) {
        if (timer != null) {
            timer.cancel();
        }
        timer = due == Millis.NEVER ? null : worker.after(due - time, () -> {
            time = Math.max(time, due);
            sync();
        });
    }

    private NodePods node() {
        return worker.node();
    }

    // ---- status

    /** Whether the last observed status agrees with the runtime in the points that other clients change. */
    boolean isStatusCurrent() {
        PodView pod = worker.pod();
        return !sandbox.isCreated() || isEnding()
                || (areContainersAsReported() && pod.ready() == (isReady() && pod.gateProblem().isEmpty()));
    }

    private boolean areContainersAsReported() {
        PodView pod = worker.pod();
        return pod.phase().equals(phase()) && containers.areRunning() == (pod.startedMillis() > 0)
                && pod.address().equals(sandbox.address());
    }

    /** Writes the part of the status that differs. */
    void correctStatus() {
        if (isReady() && areContainersAsReported()) {
            reportReadiness();
        } else {
            worker.report();
        }
    }

    private void reportReadiness() {
        lastTransition = now();
        worker.writes().patchPart(() -> PodStatuses.readiness(worker.pod(), run()));
    }

    private boolean isReady() { return failure == null && containers.areReady(); }

    private String phase() {
        if (worker.pod().hasEnded()) {
            return worker.pod().phase();
        }
        return failure != null && containers.haveEnded() ? "Failed" : containers.phase();
    }

    /** Returns the state from which the status is generated. */
    PodRun run() {
        NodePods node = node();
        List<String> addresses = allocated.hostNetwork()
                ? node.hostAddresses()
                : node.addresses().withOtherFamily(sandbox.address());
        return new PodRun(allocated, phase(), failure, node.hostAddresses(),
                sandbox.isCreated() ? addresses : List.of(), accepted, sandbox.createdAt(), lastTransition, containers,
                resize, !allocated.windows() && !node.isWindows());
    }
}
