package io.myriad.hollow.container;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.command.ContainerOutcome;
import io.myriad.hollow.command.Ending;
import io.myriad.hollow.model.Behavior;
import io.myriad.hollow.model.Container;
import io.myriad.hollow.model.Probe;
import io.myriad.hollow.preflight.Refusal;
import io.myriad.hollow.time.Millis;

/**
 * Runs the probes of one run of a container: the startup probe first, then the liveness and readiness probes. An exec
 * probe has the result of its command; others succeed unless an annotation fails them or no
 * program of the pod can listen.
 *
 * <p>Once a probe has reached its threshold, it is not run again until its result may change, so a healthy container
 * needs no timer. Times are milliseconds since the container started.
 */
final class ContainerProber {
    /** The consecutive equal results of one probe. */
    private static final class Streak {
        private boolean succeeds;
        private int length;
        private long nextProbe;
    }

    /**
     * A startup or liveness probe that has reached its failure threshold.
     *
     * @param annotated whether an annotation caused the failure
     */
    record Failure(Probe probe, boolean annotated) {}

    private final Streak[] streaks = {new Streak(), new Streak(), new Streak()};
    private boolean started;
    private boolean probedReady;
    private boolean annotatedReady = true;

    ContainerProber(boolean started, boolean ready) {
        this.started = started;
        this.probedReady = ready;
    }

    /** Whether the startup probe, if any, has succeeded. */
    boolean isStarted() { return started; }

    boolean isReady() { return started && probedReady && annotatedReady; }

    /** Makes the probes run again now, because the annotations have changed. */
    void invalidate() {
        for (Streak streak : streaks) {
            streak.nextProbe = 0;
        }
    }

    /**
     * Runs the probes that are due. Returns the failure for which the container must be killed, if any.
     *
     * @param since when the container started, in epoch milliseconds
     * @param stopping whether the container is being stopped, which ends its startup and liveness probes
     */
    @Nullable
    Failure sync(Container container, @Nullable ContainerOutcome outcome, long since, boolean stopping, SyncPass sync) {
        Pass pass = new Pass(container, sync.spec().behavior().of(container), outcome, since, sync);
        Failure failure = null;
        if (!started && !stopping) {
            Probe startup = pass.probe(Probe.Kind.STARTUP);
            Verdict verdict = startup == null ? Verdict.SUCCESS : pass.run(startup, streakOf(startup));
            started = verdict == Verdict.SUCCESS;
            failure = startup != null && verdict == Verdict.FAILURE ? pass.failure(startup) : null;
        }
        if (!started) {
            return failure;
        }
        syncReadiness(pass);
        Probe liveness = stopping ? null : pass.probe(Probe.Kind.LIVENESS);
        return liveness != null && pass.run(liveness, streakOf(liveness)) == Verdict.FAILURE
                ? pass.failure(liveness)
                : null;
    }

    private void syncReadiness(Pass pass) {
        Probe probe = pass.probe(Probe.Kind.READINESS);
        Verdict verdict = probe == null ? Verdict.SUCCESS : pass.run(probe, streakOf(probe));
        probedReady = verdict == Verdict.NONE ? probedReady : verdict == Verdict.SUCCESS;
        boolean before = annotatedReady;
        annotatedReady = pass.behavior.isReady(pass.ran());
        if (before && !annotatedReady) {
            Probe failing = probe == null ? Probe.byDefault(Probe.Kind.READINESS) : probe;
            pass.report(failing, failing.refusal(pass.sync.address()));
        }
        pass.sync.wakeAt(Millis.after(pass.since, pass.behavior.nextReadinessChange(pass.ran())));
    }

    private Streak streakOf(Probe probe) {
        return switch (probe.kind()) {
            case STARTUP -> streaks[0];
            case LIVENESS -> streaks[1];
            case READINESS -> streaks[2];
        };
    }

    /** Which threshold a probe has just reached. */
    private enum Verdict {
        NONE, SUCCESS, FAILURE
    }

    /** The inputs of one sync. */
    private record Pass(Container container, Behavior behavior, @Nullable ContainerOutcome outcome, long since,
            SyncPass sync) {
        long ran() {
            return Math.max(0, sync.now() - since);
        }

        @Nullable
        Probe probe(Probe.Kind kind) {
            Probe own = container.probe(kind);
            return own == null && behavior.failsForEver(kind) ? Probe.byDefault(kind) : own;
        }

        Failure failure(Probe probe) {
            return new Failure(probe, isFailedByAnnotation(probe));
        }

        Verdict run(Probe probe, Streak streak) {
            boolean annotated = isFailedByAnnotation(probe);
            if (!sync.isDue(Millis.after(since, Math.max(streak.nextProbe, probe.delayMillis())))
                    || (outcome == null && !annotated)) {
                return Verdict.NONE;
            }
            String error = annotated ? null : error(probe);
            if (error != null) {
                sync.warning(container, "Unhealthy",
                        probe.kind().text + " probe errored and resulted in unknown state: " + error);
                streak.nextProbe = afterNextChange(probe);
                sync.wakeAt(Millis.after(since, streak.nextProbe));
                return Verdict.NONE;
            }
            String output = annotated ? probe.refusal(sync.address()) : commandFailure(probe);
            streak.nextProbe = probe.after(ran());
            // A kubelet does not run these probes right at the start, before the command had time to do anything.
            boolean premature = output != null && !annotated && probe.kind() != Probe.Kind.READINESS
                    && probe.delayMillis() == 0 && ran() < probe.periodMillis();
            Verdict verdict = premature ? Verdict.NONE : count(probe, streak, output);
            if (verdict != Verdict.NONE) {
                streak.nextProbe = afterNextChange(probe);
            }
            sync.wakeAt(Millis.after(since, streak.nextProbe));
            return verdict;
        }

        private long afterNextChange(Probe probe) {
            long change = outcome == null ? Millis.NEVER : outcome.nextChange(probe.kind().handler, ran());
            return change == Millis.NEVER ? change : probe.after(change - 1);
        }

        /** Returns why a probe cannot be run, or null. A kubelet counts that as neither a success nor a failure. */
        private @Nullable String error(Probe probe) {
            return outcome != null && outcome.exec(probe.kind().handler, ran()) instanceof Ending.StartError error
                    && error.refusal().stage() == Refusal.Stage.RUNTIME
                            ? sync.message(error.refusal(), container.name())
                            : probe.portError();
        }

        private boolean isFailedByAnnotation(Probe probe) {
            return probe.kind() != Probe.Kind.READINESS && behavior.failsProbe(probe.kind(), ran());
        }

        private @Nullable String commandFailure(Probe probe) {
            if (!probe.isExec()) {
                return behavior.affectsProbes() || probe.hasOtherHost() || mayListen()
                        ? null
                        : probe.connectionError(sync.address());
            }
            return outcome == null ? null : probe.failure(outcome.exec(probe.kind().handler, ran()));
        }

        /** Whether anything but the built-in shell, which opens no port, may run in the pod's network namespace. */
        private boolean mayListen() {
            for (Container one : sync.spec().containers()) {
                ContainerOutcome known = sync.outcome(one, 0);
                if (one.kind() != Container.Kind.INIT && (known == null || known.ending() instanceof Ending.Unknown
                        || !known.assumption().isEmpty() || one.hook(ContainerOutcome.Handler.POST_START) != null)) {
                    return true;
                }
            }
            return sync.spec().hostNetwork();
        }

        /** @param output the output of a failed probe, or null after a success */
        private Verdict count(Probe probe, Streak streak, @Nullable String output) {
            boolean succeeds = output == null;
            streak.length = streak.succeeds == succeeds ? streak.length + 1 : 1;
            streak.succeeds = succeeds;
            if (output != null) {
                report(probe, output);
            }
            if (streak.length < (succeeds ? probe.successThreshold() : probe.failureThreshold())) {
                return Verdict.NONE;
            }
            return succeeds ? Verdict.SUCCESS : Verdict.FAILURE;
        }

        void report(Probe probe, String output) {
            sync.warning(container, "Unhealthy", probe.kind().text + " probe failed: " + output);
        }
    }
}
