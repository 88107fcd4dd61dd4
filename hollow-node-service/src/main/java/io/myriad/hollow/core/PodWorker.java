package io.myriad.hollow.core;

import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Timestamps;

/**
 * Manages one pod on a simulated kubelet: admits it, applies its updates and terminates it.
 *
 * <pre>
 *   NEW --> ACTIVE --deleted--> STOPPING --stop delay--> REMOVING (status, then DELETE) --> gone
 * </pre>
 *
 * <p>While the pod is active, its {@link PodContainers} drive its status. Pods that were running before this process
 * started are adopted. If the status in the API differs from the kubelet's, because another client changed it or a
 * write was lost, it is written again.
 */
final class PodWorker {
    private static final Logger log = LoggerFactory.getLogger(PodWorker.class);

    /** The pod's lifecycle state. */
    private enum State {
        NEW, ACTIVE, STOPPING, REMOVING
    }

    private final NodePods node;
    private final PodAddresses addresses;
    private final PodContainers containers = new PodContainers(this);
    private final PodWrites writes = new PodWrites(this);
    private final PodCommandState commands = new PodCommandState(this);
    /** The pod as last received from the API server. */
    private PodView original;
    /** The pod with the outcomes of its commands applied. */
    private PodView pod;
    private State state = State.NEW;
    private String address = "";
    private Instant accepted = Instant.EPOCH;
    private final PodAllocation allocation;
    private @Nullable PodFailure failure;
    /** Whether the pod failed with an unexpected error, leaving the state of its containers unknown. */
    private boolean abandoned;
    /** The exit code of containers that the kubelet has stopped or killed, otherwise 0. */
    private int signalExitCode;
    /** Fires at the pod's active deadline or, during termination, when the containers stop. */
    private TimingWheel.@Nullable Timer timer;
    /** Whether the last written status has been observed. If so, any later difference is another client's change. */
    private boolean lastWriteObserved;
    /** Whether the status in the API is known to be current. Lets {@link #review} skip idle pods cheaply. */
    private boolean statusInSync;
    /** Whether the last review found a difference, which may have been due to a write not yet observed. */
    private boolean mismatchSuspected;

    PodWorker(PodView pod, NodePods node, PodAddresses addresses) {
        this.original = pod;
        this.pod = pod;
        this.allocation = new PodAllocation(pod.spec());
        this.node = node;
        this.addresses = addresses;
    }

    NodePods node() {
        return node;
    }

    /** Returns the last observed state of the pod. */
    PodView pod() {
        return pod;
    }

    /** Returns the IP allocated to the pod, even if it has no sandbox yet. */
    String address() {
        return address;
    }

    /** Returns when the kubelet admitted the pod. */
    Instant accepted() {
        return accepted;
    }

    /** Handles the addition or an update of the pod. */
    void seen(PodView seen) {
        PodView before = pod;
        original = seen;
        pod = seen; // needed if the next line throws
        PodView now = abandoned ? seen : commands.complete(seen);
        pod = now;
        if (!now.problem().isEmpty()) {
            abandon(now.problem());
        }
        if (state == State.NEW && !now.address().isEmpty()) {
            node.context.mounts().adopt(this); // a pod with an IP already has its volumes mounted
        }
        if (now.terminating() && (state == State.NEW || state == State.ACTIVE)) {
            stop();
            return;
        }
        if (state == State.NEW) {
            // A pod adopted between two runs restarts immediately, so wait for its commands to tell which container
            // exits.
            if (!commands.isPending() || !now.phase().equals("Running") || now.runs()) {
                begin();
            }
        } else if (state == State.ACTIVE) {
            switch (containers.state()) {
                case RUNNING -> follow(before, now);
                case HELD, CRASHED -> reconsider(before, now);
                case CREATING, ENDED -> {
                }
            }
        }
        compare();
    }

    /** Applies the outcomes of the pod's commands. */
    void commandsRun(NodeInput.CommandsRun result) {
        CommandOutcomes ends = result.ends();
        guard(worker -> {
            if (ends == null) {
                abandon(result.problem());
                return;
            }
            commands.learn(ends);
            if (state == State.NEW) {
                seen(original);
                return;
            }
            pod = commands.complete(original);
            if (isRunning()) {
                containers.applyBehavior();
            }
        });
    }

    // ---- unexpected errors

    /** Runs an action for this pod. An exception fails only this pod. */
    void guard(Consumer<PodWorker> action) {
        try {
            action.accept(this);
        } catch (RuntimeException | Error e) {
            abandon(e);
        }
    }

    /** Sets a timer whose task is {@linkplain #guard guarded}. */
    TimingWheel.Timer after(long delayMillis, Runnable task) {
        return node.context.wheel().after(delayMillis, () -> guard(worker -> task.run()));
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
        commands.cancel();
        state = State.ACTIVE;
        setTimer(0, null);
        containers.close();
        if (!pod.hasEnded()) {
            report();
        }
        if (pod.terminating()) {
            remove(false);
        }
        try {
            node.events.warning(pod, why.reason(), why.message());
        } catch (RuntimeException | Error e) {
            log.error("Failed to record an event for pod {}/{}", pod.namespace(), pod.name(), e);
        }
    }

    // ---- status reconciliation

    /** Immediately reverts status changes made by other clients. */
    void compare() {
        statusInSync = isStatusCurrent();
        if (statusInSync) {
            lastWriteObserved = true;
            mismatchSuspected = false;
        } else if (lastWriteObserved && node.isReported() && !writes.isPending()) {
            correct();
        }
    }

    /**
     * Periodic check for status differences that no watch event revealed. Corrects a difference seen twice in a row.
     */
    void review() {
        if (statusInSync && allocation.problem().isEmpty()) {
            return;
        }
        if (!allocation.problem().isEmpty() && isRunning()) {
            resize();
        }
        boolean differs = !writes.isPending() && !isStatusCurrent();
        if (differs && mismatchSuspected) {
            correct();
        }
        mismatchSuspected = differs && !mismatchSuspected;
    }

    private boolean isStatusCurrent() {
        return switch (state) {
            case NEW, STOPPING -> true;
            case ACTIVE -> switch (containers.state()) {
                case CREATING -> true;
                case HELD, CRASHED -> pod.phase().equals(phase()) && pod.startedMillis() == 0 && !pod.ready();
                case RUNNING -> runsAsKnown()
                        && pod.ready() == (containers.areReady() && pod.gateProblem().isEmpty());
                case ENDED -> pod.hasEnded();
            };
            // With a grace period of zero, only finalizers keep the pod.
            case REMOVING -> pod.graceSeconds() == 0;
        };
    }

    private boolean isRunning() { return state == State.ACTIVE && containers.state() == PodContainers.State.RUNNING; }

    private boolean runsAsKnown() {
        return pod.phase().equals("Running") && pod.startedMillis() > 0 && pod.address().equals(address);
    }

    private void correct() {
        if (state == State.REMOVING) {
            writes.delete();
        } else if (isRunning() && runsAsKnown()) {
            containers.recordTransition();
            write(() -> PodStatuses.readiness(pod, now()));
        } else {
            report();
        }
    }

    /** Returns a snapshot of the pod's runtime state. */
    private PodRun now() {
        return new PodRun(allocation.spec(), phase(), failure, signalExitCode, node.hostAddresses(),
                containers.haveSandbox() ? allAddresses() : List.of(), accepted, allocation.problem(),
                containers.now());
    }

    private List<String> allAddresses() {
        return pod.spec().hostNetwork() ? node.hostAddresses() : addresses.withOtherFamily(address);
    }

    private String phase() {
        if (state == State.STOPPING) {
            return "Running";
        }
        return switch (containers.state()) {
            case CREATING, HELD -> "Pending";
            case CRASHED -> containers.areInitializing() ? "Pending" : "Running";
            case RUNNING -> "Running";
            case ENDED -> failure != null || containers.haveFailed()
                    || signalExitCode != 0 && !pod.spec().unaffectedContainers().isEmpty() ? "Failed" : "Succeeded";
        };
    }

    // ---- admission and start

    private void begin() {
        state = State.ACTIVE;
        if (pod.hasEnded()) {
            containers.haveEnded(pod.phase().equals("Failed") ? 1 : 0);
            return;
        }
        accept();
        planDeadline();
        if (pod.runs()) {
            adopt();
            return;
        }
        reportInvalidAnnotations();
        if (pod.startTimeMillis() == 0 && !pod.spec().hostPorts().isEmpty()
                && node.hasHostPortConflict(this, pod.spec().hostPorts())) {
            reject(PodFailure.PORTS_TAKEN);
            return;
        }
        if (pod.address().isEmpty()) {
            address = pod.spec().hostNetwork() ? node.hostAddresses().getFirst() : addresses.allocate();
        } else {
            address = pod.address();
            addresses.reserve(address);
        }
        if (pod.phase().equals("Running")) {
            containers.restartAfter(pod.restartCount());
        } else {
            containers.create();
        }
    }

    private void reportInvalidAnnotations() {
        for (String problem : pod.spec().behavior().problems()) {
            node.events.warning(pod, "InvalidAnnotation", problem);
        }
    }

    private void accept() {
        accepted = pod.startTimeMillis() > 0 ? Timestamps.ofSeconds(pod.startTimeMillis() / 1_000) : clock();
    }

    private void adopt() {
        address = pod.address();
        addresses.reserve(address);
        lastWriteObserved = true;
        containers.adopt(pod);
    }

    private void reject(PodFailure why) {
        ended();
        containers.close();
        PodFailure rejection = new PodFailure(why.reason(), "Pod was rejected: " + why.message());
        failure = rejection;
        node.events.warning(pod, why.reason(), why.message());
        write(() -> PodStatuses.rejected(pod, rejection));
    }

    /** Returns the host ports that the pod holds until it terminates. */
    List<HostPort> hostPorts() {
        return isUsingNode() ? pod.spec().hostPorts() : List.of();
    }

    /** Returns the resource requests allocated to the pod, or a missing node if it is not active. */
    JsonNode requests() {
        return isUsingNode() ? allocation.spec().resources().path("requests") : MissingNode.getInstance();
    }

    private boolean isUsingNode() { return state != State.NEW && containers.state() != PodContainers.State.ENDED; }

    // ---- changes

    private void follow(PodView before, PodView now) {
        PodSpec was = before.spec();
        PodSpec wanted = now.spec();
        if (!was.hasImagesOf(wanted)) {
            allocation.accept(wanted);
            containers.replace();
        } else if (!was.equals(wanted)) {
            planDeadline();
            containers.startEphemeral();
            if (!was.behavior().equals(wanted.behavior())) {
                reportInvalidAnnotations();
                containers.applyBehavior();
            }
            if (was.resources().equals(wanted.resources()) && allocation.problem().isEmpty()) {
                allocation.accept(wanted);
                report();
            } else {
                resize();
            }
        } else if (!before.gateProblem().equals(now.gateProblem())) {
            containers.recordTransition();
            writePart(() -> PodStatuses.readiness(pod, now()));
        } else if (before.generation() != now.generation()) {
            writePart(() -> PodStatuses.generation(pod));
        }
    }

    /** Handles an update of a pod that is not running; the change may let it start. */
    private void reconsider(PodView before, PodView now) {
        PodSpec was = before.spec();
        PodSpec wanted = now.spec();
        if (was.equals(wanted)) {
            if (before.generation() != now.generation()) {
                writePart(() -> PodStatuses.generation(pod));
            }
            return;
        }
        allocation.accept(wanted);
        planDeadline();
        if (was.hasImagesOf(wanted) && was.behavior().equals(wanted.behavior())) {
            report();
        } else {
            containers.retry();
        }
    }

    private void resize() {
        if (allocation.resize(this)) {
            report();
        }
    }

    // ---- termination

    private void planDeadline() {
        setTimer(0, null);
        long seconds = pod.spec().activeDeadlineSeconds();
        if (seconds >= 0) {
            long active = clock().toEpochMilli() - accepted.toEpochMilli();
            setTimer(Math.max(0, seconds * 1_000 - active), () -> {
                node.events.normal(pod, PodFailure.DEADLINE_EXCEEDED.reason(),
                        PodFailure.DEADLINE_EXCEEDED.message());
                fail(PodFailure.DEADLINE_EXCEEDED);
            });
        }
    }

    /** Evicts the pod as if the node were under memory pressure. */
    void evict() {
        node.events.warning(pod, PodFailure.EVICTED.reason(), PodFailure.EVICTED.message());
        fail(PodFailure.EVICTED);
    }

    private void fail(PodFailure why) {
        failure = why;
        signalExitCode = ContainerState.KILLED;
        containers.kill();
    }

    /** Cancels the active deadline once the containers have terminated and will not restart. */
    void ended() {
        setTimer(0, null);
    }

    private void stop() {
        if (state == State.NEW && pod.runs()) {
            accept();
            adopt();
        }
        boolean runs = containers.state() == PodContainers.State.RUNNING;
        if (!runs) {
            remove(containers.state() == PodContainers.State.CRASHED && !containers.areInitializing());
            return;
        }
        state = State.STOPPING;
        containers.stop();
        setTimer(Math.min(node.context.profile().podStopMillis(), pod.graceSeconds() * 1_000), () -> remove(true));
    }

    /** Writes the final status if the containers ran, then deletes the pod. */
    private void remove(boolean ran) {
        setTimer(0, null);
        state = State.REMOVING;
        statusInSync = false;
        if (ran) {
            signalExitCode = pod.graceSeconds() * 1_000.0 > node.context.profile().podStopMillis()
                    ? ContainerState.STOPPED
                    : ContainerState.KILLED;
            containers.stopped(signalExitCode);
            report();
        } else {
            containers.close();
        }
        writes.delete();
    }

    /** Releases the pod's resources after it was removed from the API. */
    void gone() {
        setTimer(0, null);
        commands.cancel();
        writes.close();
        containers.close();
        addresses.release(address);
    }

    // ---- writing

    /** Returns a patch with the complete status. */
    ObjectNode status() {
        if (abandoned && failure != null) {
            return PodStatuses.abandoned(pod, failure, clock());
        }
        ObjectNode patch = PodStatuses.of(pod, now());
        if (allocation.hasCaughtUp()) {
            PodStatuses.resized(patch);
        }
        return patch;
    }

    /** Writes the complete status. */
    void report() {
        write(this::status);
    }

    private void write(Supplier<ObjectNode> patch) {
        lastWriteObserved = false;
        statusInSync = false;
        writes.patch(patch);
    }

    private void writePart(Supplier<ObjectNode> patch) {
        lastWriteObserved = false;
        statusInSync = false;
        writes.patchPart(patch);
    }

    /** Handles the response to the in-flight write: an HTTP status code, or 0 if there was no response. */
    void written(int code) {
        writes.answered(code);
    }

    private Instant clock() {
        return node.context.clock().instant();
    }

    private void setTimer(long delayMillis, @Nullable Runnable task) {
        if (timer != null) {
            timer.cancel();
        }
        timer = task == null ? null : after(delayMillis, task);
    }
}
