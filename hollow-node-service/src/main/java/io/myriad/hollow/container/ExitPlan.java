package io.myriad.hollow.container;

import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.GoDuration;
import io.myriad.hollow.command.Ending;
import io.myriad.hollow.model.Behavior;
import io.myriad.hollow.model.BehaviorReader;
import io.myriad.hollow.model.Container;
import io.myriad.hollow.model.PodSpec;
import io.myriad.hollow.model.RestartRules;
import io.myriad.hollow.preflight.Refusal;
import io.myriad.hollow.time.Millis;
import io.myriad.model.simulation.QuantityWave;

/**
 * Determines how one run of a container ends if nothing stops it. Annotations decide what they set, the command decides
 * the rest, and where neither does, the container's role in the pod suggests an assumption.
 *
 * @param ending how its command ends, or null while that is being interpreted
 * @param started when the run began, in epoch milliseconds
 */
record ExitPlan(PodSpec pod, Container container, @Nullable Ending ending, long started) {
    /** Returns the exit, or null if the container keeps running. */
    @Nullable
    ContainerExit exit(long now) {
        ContainerExit own = byAnnotationsOrCommand();
        return ContainerExit.earlier(byMemoryLimit(own == null ? now : Math.min(now, own.at())), own);
    }

    private @Nullable ContainerExit byAnnotationsOrCommand() {
        if (hasInitFault()) {
            return pod.behavior().fault() == Behavior.Fault.INIT
                    ? ContainerExit.of(started, Math.max(1, pod.behavior().exitCode()))
                    : null;
        }
        Behavior behavior = pod.behavior().of(container);
        if (behavior.setsRunTime()) {
            return byAnnotations(behavior);
        }
        if (ending instanceof Ending.Exit exit) {
            return ContainerExit.of(Millis.after(started, Math.max(exit.millis(), shortestRun())), exit.code(),
                    exit.message());
        }
        if (ending instanceof Ending.StartError error) {
            return error.refusal().stage() == Refusal.Stage.KERNEL
                    ? ContainerExit.of(started, ContainerExit.EXEC_ERROR)
                    : new ContainerExit(started, Ending.StartError.EXIT_CODE, ContainerExit.START_ERROR_REASON,
                            error.refusal().template());
        }
        return isAssumedToComplete() ? ContainerExit.of(started + shortestRun(), 0) : null;
    }

    private boolean hasInitFault() {
        Behavior.Fault fault = pod.behavior().fault();
        return (fault == Behavior.Fault.INIT || fault == Behavior.Fault.INIT_HANGS) && pod.isFirstInit(container);
    }

    /** Init containers take no time of their own, so that they do not slow down the start of pods. */
    private long shortestRun() {
        return container.kind() == Container.Kind.INIT ? 0 : Behavior.DEFAULT_RUN_MILLIS;
    }

    private @Nullable ContainerExit byAnnotations(Behavior behavior) {
        long at = started + behavior.runMillis();
        return switch (behavior.fault()) {
            case OUT_OF_MEMORY -> ContainerExit.outOfMemory(at);
            case EVICTION -> null;
            case STARTUP, LIVENESS -> behavior.runSeconds() < 0 ? null : exitAt(at, behavior.exitCode());
            default -> exitAt(at, behavior.exitCode());
        };
    }

    /** Returns an exit with the given code or, if that is -1, with the command's. */
    private @Nullable ContainerExit exitAt(long at, int code) {
        if (ending instanceof Ending.Exit exit) {
            return ContainerExit.of(at, code < 0 ? exit.code() : code, exit.message());
        }
        return code < 0 && ending == null ? null : ContainerExit.of(at, Math.max(0, code));
    }

    /** Returns the exit of a container that runs only as long as the one named by the annotations, otherwise null. */
    @Nullable
    ContainerExit exitWithNamedContainer(long now) {
        return isAccompanying() && (pod.behavior().setsRunTime() || ending instanceof Ending.Unknown)
                ? exitAt(now, -1)
                : null;
    }

    private boolean isAccompanying() {
        Behavior behavior = pod.behavior();
        return container.kind() == Container.Kind.REGULAR && behavior.regularCount() > 0
                && !behavior.appliesTo(container);
    }

    /** Whether the command is unknown, and the container is of a kind that is meant to finish. */
    private boolean isAssumedToComplete() {
        if (!(ending instanceof Ending.Unknown) || container.launch().idles()) {
            return false;
        }
        return switch (container.kind()) {
            case INIT -> true;
            case REGULAR -> container.restart().policy() != RestartRules.Policy.ALWAYS
                    && !container.launch().interactive() && !isAccompanying() && pod.behavior().isInterpreted();
            case SIDECAR, EPHEMERAL -> false;
        };
    }

    /** The annotated usage is split evenly between the containers that it applies to, as for metrics. */
    private @Nullable ContainerExit byMemoryLimit(long now) {
        QuantityWave usage = pod.behavior().of(container).memory();
        if (usage == null) {
            return null;
        }
        double shares = Math.max(1, pod.behavior().regularCount());
        long own = PodSpec.Request.amount("memory", container.resources().path("limits"));
        double limit = Math.min(own > 0 ? own * shares : Double.MAX_VALUE,
                pod.memoryLimit() > 0 ? pod.memoryLimit() : Double.MAX_VALUE);
        long at = usage.firstAbove(limit, Math.max(now, started + Behavior.DEFAULT_RUN_MILLIS));
        return at == Millis.NEVER ? null : ContainerExit.outOfMemory(at);
    }

    /**
     * What is assumed about a run because its command is unknown.
     *
     * @param succeeds whether the container is assumed to exit with code 0
     */
    record Assumption(String message, boolean succeeds) {}

    /**
     * Returns what is assumed, or null if nothing is: annotations or the command decide the exit, or the container runs
     * the entrypoint of its image and keeps running.
     *
     * @param cause what was not understood, or empty
     */
    @Nullable
    Assumption assumption(String cause) {
        Behavior behavior = pod.behavior().of(container);
        boolean annotated = behavior.setsRunTime();
        if (hasInitFault() || (annotated && (behavior.exitCode() >= 0 || behavior.fault() != Behavior.Fault.NONE))) {
            return null;
        }
        boolean completes = !annotated && isAssumedToComplete();
        if (cause.isEmpty() && !completes) {
            return null;
        }
        String subject = cause.isEmpty()
                ? "Container " + container.name() + " runs the entrypoint of its image, which is not simulated"
                : "Cannot interpret the command of container " + container.name() + ": " + cause;
        ContainerExit exit = byAnnotationsOrCommand();
        ContainerExit killed = byMemoryLimit(started);
        if (killed != null && exit != null && killed.at() <= exit.at()) {
            return null;
        }
        String effect = exit == null
                ? "keeps running"
                : "exits with code " + exit.code() + " after "
                        + GoDuration.format(TimeUnit.MILLISECONDS.toNanos(exit.at() - started));
        return new Assumption(subject + ". Assuming that it " + effect + "; to change that, set the annotations "
                + BehaviorReader.PREFIX + "exit-code and " + BehaviorReader.PREFIX + "run-seconds",
                exit != null && exit.code() == 0);
    }
}
