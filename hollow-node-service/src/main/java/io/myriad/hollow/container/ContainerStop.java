package io.myriad.hollow.container;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.command.ContainerOutcome;
import io.myriad.hollow.command.ContainerOutcome.Handler;
import io.myriad.hollow.command.Ending;
import io.myriad.hollow.model.Container;
import io.myriad.hollow.model.Hook;
import io.myriad.hollow.time.Millis;

/**
 * The graceful stop of a running container, in the kubelet's steps: the preStop hook, for a sidecar the wait for the
 * other containers, SIGTERM, and SIGKILL at the end of the grace period. Times are epoch milliseconds.
 */
final class ContainerStop {
    /** The time between SIGTERM and SIGKILL if less than that remains of the grace period. */
    private static final long GRACE_MILLIS_MIN = 2_000;

    private final long begun;
    private final boolean restarts;
    /** The code with which the container exits right at SIGTERM because an annotation says so, or -1. */
    private final int forcedCode;
    private final long deadline;
    private boolean hookEnded;
    private long signalled = Millis.NEVER;

    /** @param restarts whether the container is started again regardless of its exit code */
    ContainerStop(long now, long graceMillis, boolean restarts, int forcedCode) {
        this.begun = now;
        this.deadline = now + graceMillis;
        this.restarts = restarts;
        this.forcedCode = forcedCode;
        this.hookEnded = graceMillis == 0;
    }

    boolean restarts() {
        return restarts;
    }

    /**
     * Takes the steps that are due. Returns the exit once the process has ended.
     *
     * @param started when the container started
     * @param isNext whether the containers that must stop before this one have done so
     */
    @Nullable
    ContainerExit sync(Container container, @Nullable ContainerOutcome outcome, long started, boolean isNext,
            SyncPass sync) {
        if (signalled == Millis.NEVER) {
            hookEnded = hookEnded || runHook(container, outcome, started, sync);
            if (!(hookEnded && isNext) && !sync.isDue(deadline)) {
                return null;
            }
            signalled = sync.now();
        }
        ContainerExit killed = ContainerExit.of(Math.max(deadline, signalled + GRACE_MILLIS_MIN), ContainerExit.KILLED);
        ContainerExit own = reaction(container, outcome, started, sync);
        ContainerExit exit = own != null && own.at() <= killed.at() ? own : killed;
        if (!sync.isDue(exit.at())) {
            return null;
        }
        if (!hookEnded) {
            reportFailedHook(container, sync); // it dies with the container
        }
        return exit;
    }

    /** Returns whether the preStop hook has ended. */
    private boolean runHook(Container container, @Nullable ContainerOutcome outcome, long started, SyncPass sync) {
        Hook hook = container.hook(Handler.PRE_STOP);
        if (hook == null) {
            return true;
        }
        Ending.Exit result = hook.run(outcome, begun - started);
        if (result == null || !sync.isDue(Millis.after(begun, result.millis()))) {
            return false;
        }
        if (result.code() != 0) {
            reportFailedHook(container, sync);
        }
        return true;
    }

    private static void reportFailedHook(Container container, SyncPass sync) {
        sync.warning(container, "FailedPreStopHook", "PreStopHook failed");
    }

    /** Returns the exit that SIGTERM causes, or null if the process ignores the signal. */
    private @Nullable ContainerExit reaction(Container container, @Nullable ContainerOutcome outcome, long started,
            SyncPass sync) {
        Ending ending = outcome == null ? Ending.NEVER : outcome.termination().at(signalled - started);
        int annotated = sync.spec().behavior().of(container).stopSeconds();
        long delay = annotated >= 0 ? annotated * 1_000L : sync.stopMillis();
        if (forcedCode >= 0) {
            return ContainerExit.of(signalled + (annotated >= 0 ? delay : 0), forcedCode);
        }
        if (ending instanceof Ending.Exit exit) {
            return ContainerExit.of(Millis.after(signalled, annotated >= 0 ? delay : Math.max(delay, exit.millis())),
                    exit.code(), exit.message());
        }
        return annotated >= 0 || ending instanceof Ending.Unknown
                ? ContainerExit.of(signalled + delay, ContainerExit.TERMINATED)
                : null;
    }
}
