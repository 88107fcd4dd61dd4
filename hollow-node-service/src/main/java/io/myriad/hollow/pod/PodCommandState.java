package io.myriad.hollow.pod;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.command.PodOutcome;
import io.myriad.hollow.container.SyncPass;
import io.myriad.hollow.model.PodCommands;

/** Tracks the interpretation of one version of a pod's commands. Confined to the {@code NodeLoop} thread. */
final class PodCommandState {
    /** An individual run reads from the API server, so its failure may be transient. */
    private static final int INDIVIDUAL_ATTEMPTS_MAX = 60;

    private final PodWorker worker;
    private final PodCommands commands;
    private @Nullable PodOutcome outcome;
    /** The key of the commands whose result is pending, or empty. */
    private String awaited = "";
    /** Whether the outcome is that of an individual run. */
    private boolean own;
    /** Whether another individual run must replace the outcome. */
    private boolean outdated;
    private int failures;
    private long retryAt;

    /** Requests the outcome that the pod shares with its replicas. */
    PodCommandState(PodWorker worker, PodCommands commands) {
        this.worker = worker;
        this.commands = commands;
        request(commands);
    }

    boolean isFor(PodCommands other) {
        return commands.key().equals(other.key());
    }

    /**
     * Returns the outcome, or null while it is pending. An individual run begins only with the first call, when the
     * objects that the commands may read exist.
     */
    @Nullable
    PodOutcome outcome(PodSync sync) {
        if (outcome != null && (outcome.needsPod() || outdated)) {
            if (awaited.isEmpty() && sync.isDue(retryAt)) {
                request(commands.forPod(worker.pod().uid()));
            }
            return null;
        }
        return outcome;
    }

    /** See {@link SyncPass#reevaluate}. */
    void invalidate(boolean always) {
        outdated |= own || always;
    }

    private void request(PodCommands wanted) {
        PodOutcome known = worker.node().context.commands().request(worker, wanted);
        if (known == null) {
            awaited = wanted.key();
        } else {
            outcome = known;
        }
    }

    /** Takes the result of a run. Returns false if the outcome cannot be determined. */
    boolean learn(@Nullable PodOutcome result, long now) {
        boolean individual = outcome != null;
        awaited = "";
        if (result == null) {
            retryAt = now + SyncPass.PERIOD_MILLIS;
            return individual && ++failures < INDIVIDUAL_ATTEMPTS_MAX;
        }
        own = individual;
        outdated &= !individual;
        failures = 0;
        outcome = individual ? new PodOutcome(result.runs(), false) : result;
        return true;
    }

    void cancel() {
        if (!awaited.isEmpty()) {
            worker.node().context.commands().cancel(worker, awaited);
            awaited = "";
        }
    }
}
