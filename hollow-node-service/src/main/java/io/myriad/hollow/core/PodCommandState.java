package io.myriad.hollow.core;

import org.jspecify.annotations.Nullable;

/** Tracks the evaluation of one pod's commands. Confined to the {@link NodeLoop} thread. */
final class PodCommandState {
    private final PodWorker worker;
    private @Nullable CommandOutcomes ends;
    /** The key of the commands whose result is pending, or empty. */
    private String awaited = "";

    PodCommandState(PodWorker worker) {
        this.worker = worker;
    }

    boolean isPending() { return !awaited.isEmpty(); }

    /**
     * Returns the pod with the outcomes of its commands applied. They are evaluated lazily and never delay the pod's
     * start.
     */
    PodView complete(PodView pod) {
        PodCommands commands = pod.commands();
        if (commands == null || pod.spec().behavior().overridesCommands()) {
            return pod;
        }
        if (ends == null && !isPending() && !pod.terminating() && !pod.hasEnded()) {
            CommandOutcomes known = worker.node().context.commands().request(worker, commands);
            if (known == null) {
                awaited = commands.key();
            } else {
                learn(known);
            }
        }
        return pod.with(ends == null ? CommandOutcomes.undecided(pod.spec()) : ends.complete(pod.spec()));
    }

    void learn(CommandOutcomes result) {
        awaited = "";
        ends = result;
        for (CommandOutcomes.Outcome end : result.all()) {
            if (!end.problem().isEmpty()) {
                worker.node().events.startFailed(worker.pod(), end.container(), end.problem());
            }
        }
    }

    void cancel() {
        if (isPending()) {
            worker.node().context.commands().cancel(worker, awaited);
            awaited = "";
        }
    }
}
