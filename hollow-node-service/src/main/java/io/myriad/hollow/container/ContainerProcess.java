package io.myriad.hollow.container;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.command.ContainerOutcome;
import io.myriad.hollow.command.ContainerOutcome.Handler;
import io.myriad.hollow.command.Ending;
import io.myriad.hollow.model.Container;
import io.myriad.hollow.model.Hook;
import io.myriad.hollow.model.PodSpec;
import io.myriad.hollow.model.Probe;
import io.myriad.hollow.model.RestartRules;
import io.myriad.hollow.time.Millis;
import io.myriad.model.simulation.Assumption;

/** One run of a container, from its start to its exit: its command, its postStart hook, its probes and its stop. */
final class ContainerProcess {
    private static final String ASSUMPTION = "CommandNotInterpreted";

    /** When the run began, in epoch milliseconds. */
    final long started;
    /** Null until the commands are interpreted. */
    private @Nullable ContainerOutcome outcome;
    /** Null while the container has no probe, in which case it is ready. */
    private @Nullable ContainerProber prober;
    private @Nullable ContainerStop stop;
    private boolean inPostStart;

    private ContainerProcess(long started) {
        this.started = started;
    }

    static ContainerProcess start(Container container, SyncPass sync) {
        ContainerProcess process = new ContainerProcess(sync.now());
        process.inPostStart = container.hook(Handler.POST_START) != null;
        if (isProbed(container, sync.spec())) {
            process.prober = new ContainerProber(false, false);
        }
        return process;
    }

    /** Adopts a run that an earlier simulator process started, with the results that its probes had. */
    static ContainerProcess adopt(Container container, PodSpec pod, long started, boolean startedUp, boolean ready) {
        ContainerProcess process = new ContainerProcess(started);
        if (isProbed(container, pod) || (!ready && pod.behavior().assumption() == Assumption.UNCHANGED)) {
            process.prober = new ContainerProber(startedUp, ready);
        }
        return process;
    }

    private static boolean isProbed(Container container, PodSpec pod) {
        return !container.probes().isEmpty() || pod.behavior().of(container).affectsProbes();
    }

    boolean isInPostStart() { return inPostStart; }

    /** Whether the postStart hook has ended and the startup probe has succeeded. */
    boolean isStarted() {
        return !inPostStart && (prober == null || prober.isStarted());
    }

    boolean isReady() { return !inPostStart && (prober == null || prober.isReady()); }

    /** Whether the kubelet is stopping the container in order to start it again. */
    boolean isRestarting() {
        return stop != null && stop.restarts();
    }

    boolean hasOutcome() {
        return outcome != null;
    }

    void learn(ContainerOutcome known) {
        outcome = known;
    }

    ExitPlan plan(Container container, PodSpec pod) {
        return new ExitPlan(pod, container, outcome == null ? null : outcome.ending(), started);
    }

    /** Records an event for each command whose result is assumed. Returns whether there was any. */
    boolean reportAssumptions(Container container, SyncPass sync) {
        ContainerOutcome known = outcome;
        if (known == null || !sync.spec().behavior().isInterpreted()) {
            return false;
        }
        ExitPlan.Assumption assumed = plan(container, sync.spec()).assumption(known.assumption());
        if (assumed != null && assumed.succeeds()) {
            sync.warning(container, ASSUMPTION, assumed.message());
        } else if (assumed != null) {
            sync.normal(container, ASSUMPTION, assumed.message());
        }
        if (known.handlers().isEmpty()) {
            return assumed != null;
        }
        List<String> causes = new ArrayList<>();
        for (Handler handler : Handler.values()) {
            if (known.exec(handler, 0) instanceof Ending.Unknown unknown && !unknown.cause().isEmpty()) {
                causes.add(nameOf(handler) + ": " + unknown.cause());
            }
        }
        if (!causes.isEmpty()) {
            sync.normal(container, ASSUMPTION, "Cannot interpret probes or hooks of container " + container.name()
                    + " (" + String.join("; ", causes) + "). Assuming that they succeed at once");
        }
        return assumed != null || !causes.isEmpty();
    }

    private static String nameOf(Handler handler) {
        return switch (handler) {
            case STARTUP -> Probe.Kind.STARTUP.field;
            case LIVENESS -> Probe.Kind.LIVENESS.field;
            case READINESS -> Probe.Kind.READINESS.field;
            case POST_START -> "postStart";
            case PRE_STOP -> "preStop";
        };
    }

    /** Applies changed annotations to the probes. */
    void annotationsChanged(Container container, PodSpec pod) {
        if (prober != null) {
            prober.invalidate();
        } else if (isProbed(container, pod)) {
            prober = new ContainerProber(false, false);
        }
    }

    /**
     * Begins to stop the container, unless it is stopping already. As in a kubelet, a later request changes nothing.
     *
     * @param message the message of the Killing event
     * @param restart whether the container is started again regardless of its exit code
     */
    void stop(Container container, String message, long graceMillis, boolean restart, SyncPass sync) {
        stop(container, message, graceMillis, restart, -1, sync);
    }

    private void stop(Container container, String message, long graceMillis, boolean restart, int forcedCode,
            SyncPass sync) {
        if (stop == null) {
            stop = new ContainerStop(sync.now(), graceMillis, restart, forcedCode);
            sync.normal(container, "Killing", message);
        }
    }

    /**
     * Takes the steps that are due. Returns the exit if the process has ended.
     *
     * @param mayStop whether the containers that must stop before this one have done so
     */
    @Nullable
    ContainerExit sync(Container container, boolean mayStop, SyncPass sync) {
        ContainerExit own = plan(container, sync.spec()).exit(sync.now());
        if (own != null && sync.isDue(own.at())) {
            return own.reason().equals(ContainerExit.START_ERROR_REASON) && outcome != null
                    && outcome.ending() instanceof Ending.StartError error
                            ? new ContainerLaunch(container, sync).failToStart(error.refusal(), own)
                            : own;
        }
        boolean wasStarted = isStarted();
        boolean wasReady = isReady();
        if (inPostStart && stop == null) {
            runPostStart(container, sync);
        }
        if (prober != null && !inPostStart) {
            ContainerProber.Failure failure = prober.sync(container, outcome, started, stop != null, sync);
            if (failure != null) {
                stopAfter(failure, container, sync);
            }
        }
        if (wasStarted != isStarted() || wasReady != isReady()) {
            sync.change();
        }
        return stop == null ? null : stop.sync(container, outcome, started, mayStop, sync);
    }

    private void runPostStart(Container container, SyncPass sync) {
        Hook hook = container.hook(Handler.POST_START);
        Ending.Exit result = hook == null ? null : hook.run(outcome, 0);
        if (result == null || !sync.isDue(Millis.after(started, result.millis()))) {
            return;
        }
        if (result.code() == 0) {
            inPostStart = false;
            sync.change();
        } else {
            sync.warning(container, "FailedPostStartHook", "PostStartHook failed");
            stop(container, "FailedPostStartHook", sync.spec().graceMillis(), false, sync);
        }
    }

    private void stopAfter(ContainerProber.Failure failure, Container container, SyncPass sync) {
        Probe probe = failure.probe();
        boolean restart = container.restart().policy() != RestartRules.Policy.NEVER;
        int exitCode = sync.spec().behavior().exitCode();
        int forcedCode = exitCode < 0 ? ContainerExit.KILLED : exitCode;
        stop(container, killing(container, "failed " + probe.kind().text.toLowerCase(Locale.ROOT) + " probe", restart),
                probe.graceMillis() < 0 ? sync.spec().graceMillis() : probe.graceMillis(), restart,
                failure.annotated() ? forcedCode : -1, sync);
    }

    /** Returns the message of the Killing event for a container that the kubelet stops for the given cause. */
    static String killing(Container container, String cause, boolean restart) {
        return container.kind() == Container.Kind.SIDECAR
                ? "Init container " + container.name() + " " + cause
                : "Container " + container.name() + " " + cause + (restart ? ", will be restarted" : "");
    }
}
