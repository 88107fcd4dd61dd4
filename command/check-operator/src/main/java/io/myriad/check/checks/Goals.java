package io.myriad.check.checks;

import java.util.stream.IntStream;

import io.myriad.check.model.Run;
import io.myriad.check.run.Plan;

/** The work for which a step of a run without faults waits beyond its quiet period. */
final class Goals {
    private Goals() {}

    /** Waits for rejected writes, for samples to become ready, and for the deletion to complete. */
    static Plan.Status clean(Run soFar) {
        if (soFar.endsWithDeletion()) {
            if (Remains.areOutstanding(soFar)) {
                return Plan.Status.OUTSTANDING;
            }
            return Remains.leftBehind(soFar).isEmpty() ? Plan.Status.REACHED : Plan.Status.OPEN;
        }
        // No retry gets a missing permission or server.
        boolean mayBecomeReady = !soFar.steps().getLast().unready().isEmpty() && soFar.denied().isEmpty()
                && soFar.contacts().isEmpty();
        return mayBecomeReady || !Rejections.standing(soFar, soFar.steps().size() - 1).isEmpty()
                ? Plan.Status.OUTSTANDING
                : Plan.Status.OPEN;
    }

    /** Waits for the same, except for what an earlier run has waited for in vain. */
    static Plan.Goal besides(Run earlier) {
        return soFar -> {
            Plan.Status status = clean(soFar);
            boolean known = soFar.endsWithDeletion()
                    ? Remains.stuck(earlier).containsAll(Remains.stuck(soFar))
                            && Remains.leftBehind(earlier).containsAll(Remains.leftBehind(soFar))
                    : IntStream.rangeClosed(1, earlier.applied().size())
                            .allMatch(step -> !earlier.steps().get(step).unready().isEmpty()
                                    || !Rejections.standing(earlier, step).isEmpty());
            return status == Plan.Status.OUTSTANDING && known ? Plan.Status.OPEN : status;
        };
    }
}
