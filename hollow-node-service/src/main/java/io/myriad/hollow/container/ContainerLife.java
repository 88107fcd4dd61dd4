package io.myriad.hollow.container;

import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.GoDuration;
import io.myriad.api.wait.Backoff;
import io.myriad.hollow.command.ContainerOutcome;
import io.myriad.hollow.command.Ending;
import io.myriad.hollow.model.Container;
import io.myriad.hollow.model.ContainerState;
import io.myriad.hollow.model.PodSpec;
import io.myriad.hollow.model.ReportedStatus;
import io.myriad.hollow.model.RestartRules;
import io.myriad.hollow.preflight.Refusal;
import io.myriad.hollow.time.Millis;

/**
 * One container of a pod across all its runs. {@link PodContainers} decides when it may start and stop.
 *
 * <pre>
 *   Waiting --start--> Running --exit or stop--> Terminated --restart rules--> Running
 *    |   ^                                           \--back-off--> Waiting (CrashLoopBackOff)
 *    +---+ no image, or unusable configuration
 * </pre>
 */
public final class ContainerLife {
    /** The back-off for restarts and image pulls. */
    private static final Backoff BACKOFF = new Backoff(10_000, 300_000);
    /** How often a container that may not pull its image looks whether another pod has. */
    private static final long IMAGE_CHECK_MILLIS = 10_000;
    /** How often a configuration is checked again that depends on labels, annotations or the data of objects. */
    private static final long CONFIGURATION_CHECK_MILLIS = 10_000;
    private static final String CRASH_LOOP = "CrashLoopBackOff";
    /** The exit code that the runtime reports for a container that ran when its node went down. */
    private static final int LOST = 255;

    /** The spec with which the container runs, which lags behind the pod's until a required restart. */
    private Container spec;
    /** The state while there is no process, or while its postStart hook runs. */
    private ContainerState state;
    private @Nullable ContainerProcess process;
    private ContainerState.@Nullable Terminated last;
    private int restarts;
    private int backOffMillis;
    /** The earliest time of the next attempt to start. */
    private long retryAt;
    /** Whether the kubelet has stopped the container in order to restart it. */
    private boolean mustRestart;
    /** Whether events have said what is assumed about the container's commands. */
    private boolean assumptionsReported;
    /** Whether the current attempt to start waits for the outcome of the checks. */
    private boolean checking;
    /** Whether the pod has ended. */
    private boolean over;

    ContainerLife(Container spec, PodSpec pod) {
        this.spec = spec;
        this.state = creating(pod);
    }

    private static ContainerState.Waiting creating(PodSpec pod) {
        return pod.initCount() == 0 ? ContainerState.CREATING : ContainerState.INITIALIZING;
    }

    /** Continues from the status that an earlier simulator process reported. As in a kubelet, the back-off is lost. */
    void adopt(ReportedStatus.Entry reported, PodSpec pod) {
        restarts = reported.restarts();
        last = reported.last();
        if (reported.state() instanceof ContainerState.Running running) {
            process = ContainerProcess.adopt(spec, pod, running.started(), reported.started(), reported.ready());
        } else if (!(reported.state() instanceof ContainerState.Waiting waiting) || !waiting.reason().isEmpty()) {
            state = reported.state();
        }
        assumptionsReported = hasRun();
    }

    // ---- state

    public Container spec() {
        return spec;
    }

    public ContainerState state() {
        ContainerState.Terminated failed = retriedStartError();
        if (failed != null) {
            return new ContainerState.Waiting("RunContainerError", failed.message());
        }
        return process == null || process.isInPostStart() ? state : new ContainerState.Running(process.started);
    }

    public ContainerState.@Nullable Terminated last() {
        ContainerState.Terminated failed = retriedStartError();
        return failed == null ? last : failed;
    }

    /** Returns the start error that another attempt is about to follow, which a kubelet reports as the last state. */
    private ContainerState.@Nullable Terminated retriedStartError() {
        return state instanceof ContainerState.Terminated ended && !over
                && ended.reason().equals(ContainerExit.START_ERROR_REASON) && action() == RestartRules.Action.RESTART
                        ? ended
                        : null;
    }

    public int restarts() {
        return restarts;
    }

    public boolean isRunning() { return process != null; }

    boolean isInPostStart() { return process != null && process.isInPostStart(); }

    public boolean isStarted() { return process != null && process.isStarted(); }

    /** Whether the container counts as ready in its status. An init container does once it has succeeded. */
    public boolean isReady() {
        return switch (spec.kind()) {
            case INIT -> hasSucceeded();
            case SIDECAR, REGULAR -> process != null && process.isReady();
            case EPHEMERAL -> false;
        };
    }

    /** Whether the container has been started at least once. */
    boolean hasRun() {
        return last() != null || restarts > 0 || !(state() instanceof ContainerState.Waiting);
    }

    public boolean hasSucceeded() {
        return state instanceof ContainerState.Terminated ended && ended.exitCode() == 0;
    }

    /** Whether the container has terminated and will not be restarted. */
    boolean isFinished() {
        return state instanceof ContainerState.Terminated && action() == RestartRules.Action.NONE;
    }

    /** Returns what follows the container's exit; nothing if it is not terminated. */
    RestartRules.Action action() {
        if (!(state instanceof ContainerState.Terminated ended)) {
            return RestartRules.Action.NONE;
        }
        RestartRules.Action action = mustRestart ? RestartRules.Action.RESTART : spec.restart().after(ended.exitCode());
        boolean completedInit = spec.kind() == Container.Kind.INIT && ended.exitCode() == 0;
        return completedInit && action == RestartRules.Action.RESTART ? RestartRules.Action.NONE : action;
    }

    // ---- running

    /**
     * Takes the steps that are due.
     *
     * @param wanted the container as the pod's spec now has it
     * @param mayStart whether it is the container's turn to start
     */
    void sync(Container wanted, boolean mayStart, SyncPass sync) {
        follow(wanted, sync);
        boolean exited = syncProcess(true, sync);
        if (process == null && mayStart && (state instanceof ContainerState.Waiting
                || action() == RestartRules.Action.RESTART) && sync.isDue(retryAt)) {
            follow(wanted, sync);
            start(sync);
            if (syncProcess(true, sync)) {
                exited = true;
                sync.wakeAt(action() == RestartRules.Action.NONE ? Millis.NEVER : retryAt);
            }
        }
        if (exited) {
            sync.change();
        }
    }

    /**
     * Takes the steps of the running process that are due. Returns whether it has exited.
     *
     * @param mayStop whether the containers that must stop before this one have done so
     */
    boolean syncProcess(boolean mayStop, SyncPass sync) {
        ContainerProcess running = process;
        if (running == null) {
            return false;
        }
        ContainerOutcome outcome = running.hasOutcome() ? null : sync.outcome(spec, restarts);
        if (outcome != null) {
            running.learn(outcome);
            assumptionsReported = assumptionsReported || running.reportAssumptions(spec, sync);
        }
        return exit(running.sync(spec, mayStop, sync), sync);
    }

    /** Ends the process, if there is one and the exit is not null. Returns whether it did. */
    boolean exit(@Nullable ContainerExit exit, SyncPass sync) {
        if (process == null || exit == null) {
            return false;
        }
        state = new ContainerState.Terminated(exit.code(), exit.reason(), exit.message(), restarts, process.started,
                sync.now());
        if (sync.now() - process.started > 2 * BACKOFF.maxMillis()) {
            backOffMillis = 0;
        }
        mustRestart = process.isRestarting();
        retryAt = mustRestart ? sync.now() : sync.now() + SyncPass.PERIOD_MILLIS;
        process = null;
        return true;
    }

    /** Ends a container that runs only as long as the one named by the pod's annotations. */
    void exitWithNamedContainer(SyncPass sync) {
        if (process != null && exit(process.plan(spec, sync.spec()).exitWithNamedContainer(sync.now()), sync)) {
            sync.change();
            sync.wakeAt(retryAt);
        }
    }

    private void start(SyncPass sync) {
        if (state instanceof ContainerState.Terminated ended && backOff(ended, sync)) {
            return;
        }
        ContainerLaunch launch = new ContainerLaunch(spec, sync);
        ContainerState.Waiting problem = launch.getImage(state, hasRun());
        if (problem != null) {
            awaitImage(problem, sync);
            return;
        }
        String unresolved = sync.unresolved(spec.name(), spec.launch().references());
        if (unresolved == null) {
            return;
        }
        problem = launch.configure(state, unresolved);
        if (problem != null) {
            await(problem, unresolved.isEmpty() ? Millis.NEVER : sync.now() + SyncPass.PERIOD_MILLIS, sync);
            return;
        }
        if (!isConfigurable(launch, sync)) {
            return;
        }
        boolean firstKill = mustRestart && last == null;
        await(creating(sync.spec()), Millis.NEVER, sync);
        if (last != null && last.restarts() == restarts) {
            restarts++;
            backOffMillis = firstKill ? 0 : (int) BACKOFF.nextMillis(backOffMillis);
        } else {
            backOffMillis = 0;
        }
        launch.start(sync.outcome(spec, restarts));
        process = ContainerProcess.start(spec, sync);
        sync.change();
    }

    /**
     * Waits for the outcome of the checks that the spec alone does not pass, so that a container which cannot start is
     * never reported as running. Returns whether the container can be created.
     */
    private boolean isConfigurable(ContainerLaunch launch, SyncPass sync) {
        boolean unfit = sync.hasUnfitValue(spec.launch().references());
        boolean isRetry = hasRun() || !state.equals(creating(sync.spec()));
        if (spec.launch().passesBySpec() && !unfit && !checking && !(isRetry && refusal(sync) != null)) {
            return true;
        }
        if (!checking && (unfit || isRetry)) {
            sync.reevaluate(unfit);
        }
        checking = sync.outcome(spec, restarts) == null;
        Refusal refusal = refusal(sync);
        ContainerState.Waiting problem = refusal != null && refusal.stage() == Refusal.Stage.CONFIGURATION
                ? launch.configure(state, sync.message(refusal, spec.name()))
                : null;
        if (problem != null) {
            await(problem, sync.now() + CONFIGURATION_CHECK_MILLIS, sync);
        }
        return !checking && problem == null;
    }

    private @Nullable Refusal refusal(SyncPass sync) {
        ContainerOutcome outcome = sync.outcome(spec, restarts);
        return outcome != null && outcome.ending() instanceof Ending.StartError error ? error.refusal() : null;
    }

    /** Enters CrashLoopBackOff if the back-off has not passed yet, and returns whether it did. */
    private boolean backOff(ContainerState.Terminated ended, SyncPass sync) {
        // When a kubelet kills a container in order to restart it, it measures from the termination before that.
        long since = mustRestart && last != null ? last.finished() : ended.finished();
        if (sync.now() >= since + backOffMillis) {
            return false;
        }
        String pod = sync.pod().fullName();
        sync.warning(spec, "BackOff", "Back-off restarting failed container " + spec.name() + " in pod " + pod);
        await(new ContainerState.Waiting(CRASH_LOOP,
                "back-off " + GoDuration.format(TimeUnit.MILLISECONDS.toNanos(backOffMillis))
                        + " restarting failed container=" + spec.name() + " pod=" + pod),
                ended.finished() + backOffMillis, sync);
        return true;
    }

    private void awaitImage(ContainerState.Waiting problem, SyncPass sync) {
        long until = Millis.NEVER;
        if (problem.reason().equals(ContainerLaunch.PULL_ERROR)) {
            until = sync.now() + SyncPass.PERIOD_MILLIS;
        } else if (problem.reason().equals(ContainerLaunch.NEVER_PULL)) {
            until = sync.now() + IMAGE_CHECK_MILLIS;
        } else if (problem.reason().equals(ContainerLaunch.PULL_BACK_OFF)) {
            backOffMillis = (int) BACKOFF.nextMillis(backOffMillis);
            until = sync.now() + backOffMillis;
        }
        await(problem, until, sync);
    }

    private void await(ContainerState.Waiting waiting, long until, SyncPass sync) {
        if (state instanceof ContainerState.Terminated ended) {
            last = ended;
        }
        if (!waiting.equals(state)) {
            state = waiting;
            sync.change();
        }
        mustRestart = false;
        retryAt = until;
        sync.wakeAt(until);
    }

    // ---- changes

    /** Takes over a changed spec, after a restart if the change requires one. */
    @SuppressWarnings("ReferenceEquality") // an unchanged spec is the same instance, and comparing it is costly
    private void follow(Container wanted, SyncPass sync) {
        if (wanted == spec) {
            return;
        }
        boolean newImage = !wanted.image().equals(spec.image());
        if (process == null) {
            if (newImage || !wanted.resources().equals(spec.resources())) {
                retryNow();
            }
            spec = newImage && isFinished() ? spec : wanted;
        } else if (spec.kind() != Container.Kind.INIT && (newImage || spec.restartsForResizeTo(wanted))) {
            backOffMillis = 0;
            process.stop(spec, newImage
                    ? ContainerProcess.killing(spec, "definition changed", true)
                    : "Container " + spec.name() + " resize requires restart", sync.spec().graceMillis(), true, sync);
        } else if (!newImage) {
            spec = wanted;
        }
    }

    /** Applies changed annotations, which may let a waiting container start. */
    void annotationsChanged(PodSpec pod) {
        if (process != null) {
            process.annotationsChanged(spec, pod);
        } else {
            retryNow();
        }
    }

    private void retryNow() {
        backOffMillis = 0;
        retryAt = 0;
    }

    // ---- stopping

    /** Begins to stop the container if it is running. */
    void stop(String message, long graceMillis, SyncPass sync) {
        if (process != null) {
            process.stop(spec, message, graceMillis, false, sync);
        }
    }

    /** Removes the stopped container for a RestartAllContainers rule, so that it starts anew. */
    void remove(SyncPass sync) {
        String message = "The container is removed because RestartAllContainers in place";
        if (state instanceof ContainerState.Terminated) {
            state = new ContainerState.Waiting(ContainerState.RESTARTING_ALL, message);
            last = new ContainerState.Terminated(ContainerExit.KILLED, ContainerState.RESTARTING_ALL, message,
                    restarts++, 0, 0);
        }
        mustRestart = false;
        backOffMillis = 0;
        retryAt = sync.now() + SyncPass.PERIOD_MILLIS;
        sync.wakeAt(retryAt);
    }

    /** Loses the process and the back-off, because the node has rebooted. */
    void reboot(SyncPass sync) {
        exit(new ContainerExit(sync.now(), LOST, "Unknown", ""), sync);
        retryNow();
    }

    /** Makes a completed init container run again, for a new sandbox. */
    void rerun(SyncPass sync) {
        if (hasSucceeded()) {
            await(creating(sync.spec()), 0, sync);
        }
    }

    /**
     * Gives a waiting container its final state when the pod has ended.
     *
     * @param expected whether the container was due to run, so that the kubelet reports it as lost
     */
    void finish(boolean expected) {
        over = true;
        if (!(state instanceof ContainerState.Waiting waiting)) {
            return;
        }
        if (last != null && waiting.reason().equals(CRASH_LOOP)) {
            state = last;
            last = null;
        } else if (expected) {
            state = new ContainerState.Terminated(ContainerExit.KILLED, "ContainerStatusUnknown",
                    "The container could not be located when the pod was terminated", restarts, 0, 0);
        }
    }
}
