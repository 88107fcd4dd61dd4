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
 * A pod on a simulated kubelet: takes it in, follows its changes, and lets it go.
 *
 * <pre>
 *   NEW --> ACTIVE --deleted--> STOPPING --stop delay--> REMOVING (status, then DELETE) --> gone
 * </pre>
 *
 * <p>While it is active its {@link PodContainers} tell what happens. Pods that were running before this process started are
 * adopted. If the API shows another state than the kubelet knows, because another client has changed it or a write was
 * lost, the status is written again.
 */
final class PodWorker {
    private static final Logger log = LoggerFactory.getLogger(PodWorker.class);

    /** Where the pod is in its life. */
    private enum State {
        NEW, ACTIVE, STOPPING, REMOVING
    }

    private final Kubelet kubelet;
    private final PodAddresses addresses;
    private final PodContainers containers = new PodContainers(this);
    private final PodWrites writes = new PodWrites(this);
    private final PodCommandState commands = new PodCommandState(this);
    /** The pod as the API has it. */
    private PodView original;
    /** The same with what its commands do. */
    private PodView pod;
    private State state = State.NEW;
    private String address = "";
    private Instant accepted = Instant.EPOCH;
    private final PodAllocation allocation;
    private @Nullable PodFailure failure;
    /** It has failed by an unexpected error, and nothing is known of its containers. */
    private boolean abandoned;
    /** The exit code of containers that the kubelet has stopped or killed; 0 if it has not. */
    private int signalExitCode;
    /** Set for the end of the time that the pod may be active, then for that of its termination. */
    private TimingWheel.@Nullable Timer timer;
    /** The API has shown what was written last: if it shows something else now, somebody has changed it. */
    private boolean shown;
    /** The API shows what is so, and nothing has changed since: of many pods at rest there is nothing to review. */
    private boolean settled;
    /** The last review found a difference, which may have been a write on its way. */
    private boolean doubted;

    PodWorker(PodView pod, Kubelet kubelet, PodAddresses addresses) {
        this.original = pod;
        this.pod = pod;
        this.allocation = new PodAllocation(pod.spec());
        this.kubelet = kubelet;
        this.addresses = addresses;
    }

    Kubelet kubelet() {
        return kubelet;
    }

    /** As last seen. */
    PodView pod() {
        return pod;
    }

    /** The pod's address, whether or not it has a sandbox yet. */
    String address() {
        return address;
    }

    /** When the kubelet took it. */
    Instant accepted() {
        return accepted;
    }

    /** The pod is seen as given. */
    void seen(PodView seen) {
        PodView before = pod;
        original = seen;
        pod = seen; // needed if the next line fails
        PodView now = abandoned ? seen : commands.complete(seen);
        pod = now;
        if (!now.problem().isEmpty()) {
            abandon(now.problem());
        }
        if (state == State.NEW && !now.address().isEmpty()) {
            kubelet.context.mounts().adopt(this); // a pod gets its address after its volumes are mounted
        }
        if (now.terminating() && (state == State.NEW || state == State.ACTIVE)) {
            stop();
            return;
        }
        if (state == State.NEW) {
            // A pod found between two runs is restarted at once, and its commands say which container that concerns.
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

    /** The pod's commands have been run. */
    void commandsRun(NodeInput.CommandsRun result) {
        CommandEnds ends = result.ends();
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
                containers.behave();
            }
        });
    }

    // ---- unexpected errors

    /** Does something for this pod. An error fails the pod, and no other. */
    void guard(Consumer<PodWorker> action) {
        try {
            action.accept(this);
        } catch (RuntimeException | Error e) {
            abandon(e);
        }
    }

    /** Sets a timer whose task is {@linkplain #guard guarded}. */
    TimingWheel.Timer after(long delayMillis, Runnable task) {
        return kubelet.context.wheel().after(delayMillis, () -> guard(worker -> task.run()));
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
            kubelet.events.warning(pod, why.reason(), why.message());
        } catch (RuntimeException | Error e) {
            log.error("Failed to record an event for pod {}/{}", pod.namespace(), pod.name(), e);
        }
    }

    // ---- what the API says and what is so

    /** Puts right at once what somebody else has changed. */
    void compare() {
        settled = agrees();
        if (settled) {
            shown = true;
            doubted = false;
        } else if (shown && kubelet.isReported() && !writes.isPending()) {
            correct();
        }
    }

    /** Finds what no event has told: called from time to time, it acts on a difference that it finds twice. */
    void review() {
        if (settled && allocation.problem().isEmpty()) {
            return;
        }
        if (!allocation.problem().isEmpty() && isRunning()) {
            resize();
        }
        boolean differs = !writes.isPending() && !agrees();
        if (differs && doubted) {
            correct();
        }
        doubted = differs && !doubted;
    }

    private boolean agrees() {
        return switch (state) {
            case NEW, STOPPING -> true;
            case ACTIVE -> switch (containers.state()) {
                case CREATING -> true;
                case HELD, CRASHED -> pod.phase().equals(phase()) && pod.startedMillis() == 0 && !pod.ready();
                case RUNNING -> runsAsKnown()
                        && pod.ready() == (containers.areReady() && pod.gateProblem().isEmpty());
                case ENDED -> pod.hasEnded();
            };
            // Without a grace period only finalizers hold it.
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
            containers.turn();
            write(() -> PodStatuses.readiness(pod, now()));
        } else {
            report();
        }
    }

    /** What is known of the pod now. */
    private PodRun now() {
        return new PodRun(allocation.spec(), phase(), failure, signalExitCode, kubelet.hostAddresses(),
                containers.haveSandbox() ? allAddresses() : List.of(), accepted, allocation.problem(),
                containers.now());
    }

    private List<String> allAddresses() {
        return pod.spec().hostNetwork() ? kubelet.hostAddresses() : addresses.withOtherFamily(address);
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
                    || signalExitCode != 0 && !pod.spec().others().isEmpty() ? "Failed" : "Succeeded";
        };
    }

    // ---- beginning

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
        tellProblems();
        if (pod.acceptedMillis() == 0 && !pod.spec().hostPorts().isEmpty()
                && kubelet.hasTaken(this, pod.spec().hostPorts())) {
            reject(PodFailure.PORTS_TAKEN);
            return;
        }
        if (pod.address().isEmpty()) {
            address = pod.spec().hostNetwork() ? kubelet.hostAddresses().getFirst() : addresses.take();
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

    private void tellProblems() {
        for (String problem : pod.spec().behavior().problems()) {
            kubelet.events.warning(pod, "InvalidAnnotation", problem);
        }
    }

    private void accept() {
        accepted = pod.acceptedMillis() > 0 ? Timestamps.ofSeconds(pod.acceptedMillis() / 1_000) : clock();
    }

    private void adopt() {
        address = pod.address();
        addresses.reserve(address);
        shown = true;
        containers.adopt(pod);
    }

    private void reject(PodFailure why) {
        ended();
        containers.close();
        PodFailure rejection = new PodFailure(why.reason(), "Pod was rejected: " + why.message());
        failure = rejection;
        kubelet.events.warning(pod, why.reason(), why.message());
        write(() -> PodStatuses.rejected(pod, rejection));
    }

    /** The node's ports that are the pod's until it ends. */
    List<HostPort> hostPorts() {
        return isUsingNode() ? pod.spec().hostPorts() : List.of();
    }

    /** What its containers have of the node, while they have not ended. */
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
                tellProblems();
                containers.behave();
            }
            if (was.resources().equals(wanted.resources()) && allocation.problem().isEmpty()) {
                allocation.accept(wanted);
                report();
            } else {
                resize();
            }
        } else if (!before.gateProblem().equals(now.gateProblem())) {
            containers.turn();
            writePart(() -> PodStatuses.readiness(pod, now()));
        } else if (before.generation() != now.generation()) {
            writePart(() -> PodStatuses.generation(pod));
        }
    }

    /** What has changed may let a pod run that does not. */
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

    // ---- ending

    private void planDeadline() {
        setTimer(0, null);
        long seconds = pod.spec().activeDeadlineSeconds();
        if (seconds >= 0) {
            long active = clock().toEpochMilli() - accepted.toEpochMilli();
            setTimer(Math.max(0, seconds * 1_000 - active), () -> {
                kubelet.events.normal(pod, PodFailure.DEADLINE_EXCEEDED.reason(),
                        PodFailure.DEADLINE_EXCEEDED.message());
                fail(PodFailure.DEADLINE_EXCEEDED);
            });
        }
    }

    /** The kubelet gives the memory that the pod uses to others. */
    void evict() {
        kubelet.events.warning(pod, PodFailure.EVICTED.reason(), PodFailure.EVICTED.message());
        fail(PodFailure.EVICTED);
    }

    private void fail(PodFailure why) {
        failure = why;
        signalExitCode = ContainerState.KILLED;
        containers.kill();
    }

    /** The containers have ended for good. */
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
        setTimer(Math.min(kubelet.context.profile().podStopMillis(), pod.graceSeconds() * 1_000), () -> remove(true));
    }

    /** The containers are gone: says so where they ran, then lets the object go. */
    private void remove(boolean ran) {
        setTimer(0, null);
        state = State.REMOVING;
        settled = false;
        if (ran) {
            signalExitCode = pod.graceSeconds() * 1_000.0 > kubelet.context.profile().podStopMillis()
                    ? ContainerState.STOPPED
                    : ContainerState.KILLED;
            containers.stopped(signalExitCode);
            report();
        } else {
            containers.close();
        }
        writes.delete();
    }

    /** The pod does not exist any more. */
    void gone() {
        setTimer(0, null);
        commands.cancel();
        writes.close();
        containers.close();
        addresses.release(address);
    }

    // ---- writing

    /** A patch of the whole status. */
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

    /** Writes the whole status. */
    void report() {
        write(this::status);
    }

    private void write(Supplier<ObjectNode> patch) {
        shown = false;
        settled = false;
        writes.patch(patch);
    }

    private void writePart(Supplier<ObjectNode> patch) {
        shown = false;
        settled = false;
        writes.patchPart(patch);
    }

    /** The write in flight was answered with this HTTP code, 0 for no answer. */
    void written(int code) {
        writes.answered(code);
    }

    private Instant clock() {
        return kubelet.context.clock().instant();
    }

    private void setTimer(long delayMillis, @Nullable Runnable task) {
        if (timer != null) {
            timer.cancel();
        }
        timer = task == null ? null : after(delayMillis, task);
    }
}
