package io.myriad.hollow.core;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.GoDuration;
import io.myriad.api.value.Timestamps;
import io.myriad.api.wait.Backoff;

/**
 * The state machine of a simulated pod's containers, from creation to termination.
 *
 * <pre>
 *   CREATING --start delay--> RUNNING --run time over--> ENDED
 *      |                       |   ^  \--to restart--> CRASHED --backoff--> RUNNING
 *      +--cannot start---> HELD ---+
 * </pre>
 */
final class PodContainers {
    /** The combined state of the pod's containers. */
    enum State {
        CREATING, HELD, RUNNING, CRASHED, ENDED
    }

    private static final String CONTAINERS = "containers";
    private static final ContainerState CREATING = new ContainerState.Waiting("ContainerCreating");
    private static final ContainerState INITIALIZING = new ContainerState.Waiting(PodStatuses.INITIALIZING);
    /** The delay after which a kubelet syncs a pod again whose containers have exited or failed to start. */
    private static final long SYNC_MILLIS = 1_000;
    /** The initial backoff for container restarts and image pulls. It doubles after each failure. */
    private static final Backoff RESTART_BACKOFF = new Backoff(10_000, 300_000);

    private final PodWorker worker;
    private State state = State.CREATING;
    private Instant sandboxCreated = Instant.EPOCH;
    /** Time of the last readiness transition. */
    private Instant lastTransition = Instant.EPOCH;
    private ContainerState containers = CREATING;
    private ContainerState.@Nullable Terminated last;
    private int restarts;
    private int backOffSeconds;
    /**
     * Whether the pod is blocked at an init container, in which case {@link #containers} is the state of that
     * container.
     */
    private boolean initializing;
    /** Whether a lookup of the pod's referenced objects is in flight. */
    private boolean lookupInFlight;
    /** The last message about a missing referenced object. */
    private String missingObject = "";
    /** The start time of each ephemeral container. */
    private List<Instant> ephemeralStartTimes = List.of();
    private TimingWheel.@Nullable Timer timer;

    PodContainers(PodWorker worker) {
        this.worker = worker;
    }

    State state() {
        return state;
    }

    boolean areReady() {
        return containers instanceof ContainerState.Running running && running.ready();
    }

    /** Whether the pod has a sandbox, and thus an IP. */
    boolean haveSandbox() {
        return !sandboxCreated.equals(Instant.EPOCH);
    }

    boolean haveFailed() {
        return containers instanceof ContainerState.Terminated ended && ended.exitCode() != 0;
    }

    boolean areInitializing() {
        return initializing;
    }

    /** Returns a snapshot of the containers' state. */
    PodRun.Containers now() {
        return new PodRun.Containers(sandboxCreated, lastTransition, initializing, containers, last, restarts,
                ephemeralStartTimes);
    }

    /** Records the time of a readiness transition. */
    void recordTransition() {
        lastTransition = clock();
    }

    // ---- starting

    /** Creates the containers of a pod that is new on the node. */
    void create() {
        lastTransition = worker.accepted();
        containers = creating();
        long delay = context().profile().podStartMillis();
        if (delay > 0) {
            worker.report();
            setTimer(delay, this::start);
        } else {
            start();
        }
    }

    private ContainerState creating() {
        return spec().initContainers().isEmpty() ? CREATING : INITIALIZING;
    }

    /** Adopts running containers that an earlier process started. */
    void adopt(PodView pod) {
        state = State.RUNNING;
        sandboxCreated = Timestamps.ofSeconds(pod.startedMillis() / 1_000);
        lastTransition = sandboxCreated;
        long ran = clock().toEpochMilli() - pod.startedMillis();
        containers = new ContainerState.Running(sandboxCreated, Timeline.health(spec().behavior(), ran), 0);
        restarts = pod.restartCount();
        ephemeralStartTimes = spec().ephemeralContainers().stream().map(container -> sandboxCreated).toList();
        plan(ran);
    }

    /** Restarts containers that were waiting for a restart when an earlier process exited. */
    void restartAfter(int before) {
        sandboxCreated = worker.accepted();
        lastTransition = sandboxCreated;
        restarts = before;
        containers = ended(Math.max(0, spec().behavior().exitCode()));
        restart();
    }

    /** Starts the containers once all referenced objects exist. */
    private void start() {
        if (spec().references().isEmpty()) {
            start(null);
        } else if (!lookupInFlight) {
            lookupInFlight = true;
            context().objects().check(worker.node().index, spec().references(), missing -> {
                lookupInFlight = false;
                if (state != State.RUNNING && state != State.ENDED) {
                    worker.guard(guarded -> start(missing));
                }
            });
        }
    }

    /** Starts the containers, or fails them as the pod's behavior specifies. */
    private void start(ReferencedObjects.@Nullable Missing missing) {
        if (missing != null && !missing.reference().volume().isEmpty()) {
            hold(creating(), "FailedMount", missing.message());
            return;
        }
        VolumeMounts.Result volumes = context().mounts().mount(worker, () -> setTimer(0, this::start));
        if (!volumes.mounted()) {
            hold(creating(), "FailedAttachVolume", volumes.conflict());
            return;
        }
        Behavior.Fault fault = spec().behavior().fault();
        if (!haveSandbox() || initializing) {
            sandboxCreated = clock();
            Container first = spec().blockingInitContainer();
            if (first != null && first.equals(spec().initContainerWithInvalidImage())) {
                spec().initContainersBefore(first)
                        .forEach(container -> events().started(pod(), "initContainers", container));
                initializing = true;
                holdForInvalidImage("initContainers", first);
                return;
            }
            boolean hangs = fault == Behavior.Fault.INIT_HANGS;
            if ((hangs || fault == Behavior.Fault.INIT) && first != null) {
                initializing = true;
                events().started(pod(), "initContainers", first);
                containers = new ContainerState.Running(sandboxCreated, ContainerState.Health.UNREADY, 0);
                if (hangs) {
                    state = State.HELD;
                    worker.report();
                } else {
                    end(ended(Math.max(1, spec().behavior().exitCode())));
                }
                return;
            }
            if (initializing) {
                initializing = false;
                containers = CREATING;
                last = null;
                restarts = 0;
                backOffSeconds = 0;
            }
            spec().initContainers().forEach(container -> events().started(pod(), "initContainers", container));
        }
        if (fault == Behavior.Fault.IMAGE_PULL) {
            failPull();
        } else if (fault == Behavior.Fault.IMAGE_NAME) {
            startOthers();
            spec().affectedContainers().forEach(container -> holdForInvalidImage(CONTAINERS, container));
        } else if (missing != null) {
            hold(new ContainerState.Waiting("CreateContainerConfigError", false, container -> missing.message()),
                    "Failed", missing.message());
        } else {
            backOffSeconds = 0;
            run();
        }
    }

    private void run() {
        startOthers();
        Instant now = clock();
        state = State.RUNNING;
        containers = new ContainerState.Running(now, Timeline.health(spec().behavior(), 0), 0);
        if (areReady()) {
            lastTransition = now;
        }
        spec().affectedContainers().forEach(container -> events().started(pod(), CONTAINERS, container));
        tellUnready();
        startEphemeral();
        worker.report();
        plan(-1);
    }

    /** Starts the containers that the behavior does not apply to, unless they already run. */
    private void startOthers() {
        boolean run = restarts > 0 || containers instanceof ContainerState.Waiting waiting && waiting.othersRunning();
        if (!run) {
            spec().unaffectedContainers().forEach(container -> events().started(pod(), CONTAINERS, container));
        }
    }

    /** Waits for a missing referenced object: schedules a retry, and reports the problem only if it has changed. */
    private void hold(ContainerState waiting, String reason, String problem) {
        setTimer(SYNC_MILLIS, this::start);
        if (state == State.HELD && problem.equals(missingObject)) {
            return;
        }
        missingObject = problem;
        state = State.HELD;
        containers = waiting;
        if (haveSandbox()) {
            events().failed(pod(), problem);
        } else if (!problem.isEmpty()) {
            events().warning(pod(), reason, problem);
        }
        worker.report();
    }

    /** Holds the pod in InvalidImageName until its image is changed. */
    private void holdForInvalidImage(String list, Container refused) {
        state = State.HELD;
        events().invalidImageName(pod(), list, refused);
        containers = new ContainerState.Waiting("InvalidImageName", true,
                container -> ImageName.problem(container.image()));
        worker.report();
    }

    private void failPull() {
        startOthers();
        state = State.HELD;
        events().pullFailed(pod());
        containers = new ContainerState.Waiting("ErrImagePull", true, PodEvents::pullError);
        worker.report();
        backOffSeconds = longerBackOff();
        setTimer(SYNC_MILLIS, this::backOffPull);
    }

    private void backOffPull() {
        events().pullPaused(pod());
        containers = new ContainerState.Waiting("ImagePullBackOff", true, container -> "Back-off pulling image \""
                + container.image() + "\": ErrImagePull: " + PodEvents.pullError(container));
        worker.report();
        setTimer(backOffSeconds * 1_000L, this::start);
    }

    /** Starts newly added ephemeral containers. */
    void startEphemeral() {
        List<Container> wanted = spec().ephemeralContainers();
        if (wanted.size() > ephemeralStartTimes.size()) {
            List<Instant> all = new ArrayList<>(ephemeralStartTimes);
            for (Container container : wanted.subList(ephemeralStartTimes.size(), wanted.size())) {
                events().started(pod(), "ephemeralContainers", container);
                all.add(clock());
            }
            ephemeralStartTimes = List.copyOf(all);
        }
    }

    // ---- changes

    /** Applies a changed behavior to running containers. */
    void applyBehavior() {
        if (containers instanceof ContainerState.Running running) {
            long ran = clock().toEpochMilli() - running.started().toEpochMilli();
            transitionTo(running, Timeline.health(spec().behavior(), ran), 0);
            plan(ran);
        }
    }

    /** Restarts running containers after an image change. */
    void replace() {
        events().changed(pod());
        last = ended(ContainerState.STOPPED);
        restarts++;
        run();
    }

    /** Resets the backoff and retries after a spec change that may let the containers start. */
    void retry() {
        backOffSeconds = 0;
        if (state == State.HELD) {
            start();
        } else {
            restart();
        }
    }

    // ---- running

    /** Schedules the first timeline step after {@code time}, in milliseconds since the containers started. */
    private void plan(long time) {
        Timeline.Step next = Timeline.next(spec(), time);
        if (next != null && containers instanceof ContainerState.Running running) {
            long ran = clock().toEpochMilli() - running.started().toEpochMilli();
            setTimer(Math.max(0, next.at() - ran), () -> proceed(running, next));
        } else {
            setTimer(0, null);
        }
    }

    private void proceed(ContainerState.Running running, Timeline.Step step) {
        Behavior behavior = spec().behavior();
        switch (step) {
            case Timeline.End end -> {
                switch (behavior.fault()) {
                    case EVICTION -> worker.evict();
                    case OUT_OF_MEMORY -> end(ended(ContainerState.KILLED, "OOMKilled"));
                    default -> end(ended(Math.max(0, behavior.exitCode())));
                }
            }
            case Timeline.ProbeFailure failure -> failProbe(running, failure);
            case Timeline.ReadinessChange turn -> {
                int failures = behavior.fault() == Behavior.Fault.LIVENESS ? running.failures() : 0;
                transitionTo(running, Timeline.health(behavior, turn.at()), failures);
                worker.report();
                plan(turn.at());
            }
        }
    }

    private void transitionTo(ContainerState.Running running, ContainerState.Health health, int failures) {
        containers = new ContainerState.Running(running.started(), health, failures);
        if (areReady() != running.ready()) {
            lastTransition = clock();
            tellUnready();
        }
    }

    private void tellUnready() {
        Probe probe = spec().behavior().probe(Probe.Kind.READINESS);
        if (probe != null && containers instanceof ContainerState.Running running
                && running.health() == ContainerState.Health.UNREADY) {
            events().unhealthy(pod(), probe, worker.address());
        }
    }

    private void failProbe(ContainerState.Running running, Timeline.ProbeFailure failure) {
        Probe probe = failure.probe();
        events().unhealthy(pod(), probe, worker.address());
        int failures = running.failures() + 1;
        if (failures < probe.failureThreshold()) {
            containers = new ContainerState.Running(running.started(), running.health(), failures);
            plan(failure.at());
            return;
        }
        boolean restart = spec().restartPolicy() != RestartPolicy.NEVER;
        events().killed(pod(), probe, restart);
        int exitCode = spec().behavior().exitCode();
        ContainerState.Terminated ended = ended(exitCode < 0 ? ContainerState.KILLED : exitCode);
        if (!restart) {
            finish(ended);
        } else if (last != null && last.finished().plusSeconds(backOffSeconds).isAfter(clock())) {
            end(ended); // the kubelet measures the backoff from the previous termination
        } else {
            containers = ended;
            restart();
        }
    }

    // ---- termination and restart

    /** Handles the exit of the containers: they either stay terminated or restart with exponential backoff. */
    private void end(ContainerState.Terminated ended) {
        if (!spec().restartPolicy().restartsAfter(ended.exitCode())) {
            finish(ended);
            return;
        }
        if (areReady()) {
            lastTransition = clock();
        }
        state = State.CRASHED;
        containers = ended;
        if (ended.started().plusMillis(2 * RESTART_BACKOFF.maxMillis()).isBefore(ended.finished())) {
            backOffSeconds = 0;
        }
        worker.report();
        setTimer(SYNC_MILLIS, backOffSeconds == 0 ? this::restart : this::backOff);
    }

    private void backOff() {
        String list = initializing ? "initContainers" : "containers";
        Container first = spec().blockingInitContainer();
        String name = pod().name() + '_' + pod().namespace() + '(' + pod().uid() + ')';
        for (Container container : initializing && first != null ? List.of(first) : spec().affectedContainers()) {
            events().restartPaused(pod(), list, container, name);
        }
        if (containers instanceof ContainerState.Terminated ended) {
            last = ended;
        }
        String pause = GoDuration.format(TimeUnit.SECONDS.toNanos(backOffSeconds));
        containers = new ContainerState.Waiting("CrashLoopBackOff", true, container -> "back-off " + pause
                + " restarting failed container=" + container.name() + " pod=" + name);
        worker.report();
        setTimer(backOffSeconds * 1_000L, this::restart);
    }

    private void restart() {
        if (containers instanceof ContainerState.Terminated ended) {
            last = ended;
        }
        restarts++;
        backOffSeconds = longerBackOff();
        if (initializing) {
            start();
        } else {
            run();
        }
    }

    private int longerBackOff() {
        return (int) (RESTART_BACKOFF.nextMillis(backOffSeconds * 1000L) / 1000);
    }

    /** Kills the containers because the whole pod has failed. */
    void kill() {
        if (containers instanceof ContainerState.Running) {
            events().stopping(pod());
            finish(ended(ContainerState.KILLED));
        } else {
            close();
            lastTransition = clock();
            worker.report();
        }
    }

    private void finish(ContainerState.Terminated ended) {
        close();
        lastTransition = clock();
        containers = ended;
        worker.ended();
        worker.report();
    }

    /** Adopts a pod that had terminated before this process started. */
    void haveEnded(int exitCode) {
        close();
        containers = ended(exitCode);
    }

    /** Begins graceful termination: cancels the timeline and records Killing events. */
    void stop() {
        setTimer(0, null);
        events().stopping(pod());
    }

    /** Marks the containers of a deleted pod as stopped. Those that were running get the signal's exit code. */
    void stopped(int exitCode) {
        close();
        lastTransition = clock();
        if (containers instanceof ContainerState.Running) {
            containers = ended(exitCode);
        } else if (last != null && containers instanceof ContainerState.Waiting) {
            containers = last;
        }
    }

    /** Enters the final state, cancels the timer and unmounts the volumes. */
    void close() {
        state = State.ENDED;
        setTimer(0, null);
        context().mounts().unmount(worker);
    }

    private ContainerState.Terminated ended(int exitCode) {
        return ended(exitCode, exitCode == 0 ? "Completed" : "Error");
    }

    private ContainerState.Terminated ended(int exitCode, String reason) {
        Instant now = clock();
        Instant started = containers instanceof ContainerState.Running running ? running.started() : now;
        return new ContainerState.Terminated(exitCode, reason, restarts, started, now);
    }

    // ---- accessors

    private PodView pod() {
        return worker.pod();
    }

    private PodSpec spec() {
        return worker.pod().spec();
    }

    private PodEvents events() {
        return worker.node().events;
    }

    private KubeletContext context() {
        return worker.node().context;
    }

    private Instant clock() {
        return context().clock().instant();
    }

    private void setTimer(long delayMillis, @Nullable Runnable task) {
        if (timer != null) {
            timer.cancel();
        }
        timer = task == null ? null : worker.after(delayMillis, task);
    }
}
