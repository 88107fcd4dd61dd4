package io.myriad.check.run;

import java.time.Duration;
import java.util.List;

import io.myriad.check.launch.Fault;
import io.myriad.check.model.Run;
import io.myriad.throwaway.Manifest;

/**
 * What one run does.
 *
 * @param revisions what each step after the start applies
 * @param deletion what a last step deletes
 * @param quietPeriod the time without writes after which a step has settled
 * @param patient whether a step with outstanding work also waits for a late retry
 * @param measuring whether the run only measures requests and memory. A step then also waits until the operator's processes
 *        are idle, since filling a cache causes no writes, and the fields that a write changes are not recorded
 */
public record Plan(List<List<Manifest>> revisions, Deletion deletion, Duration quietPeriod, Fault fault, Goal goal,
        boolean patient, boolean measuring) {

    /** What the last step deletes, and in which order. */
    public enum Deletion {
        NONE(""),
        /** The last one first, and configuration such as Secrets when the others are gone. */
        REVERSE("the samples were deleted"),
        /** One by one, so that an object is gone before those that depend on it. */
        FILE_ORDER("the samples were deleted in the order of their files"),
        /** With their namespaces. Samples are created elsewhere if none of their namespaces can be deleted. */
        NAMESPACE("the samples' namespace was deleted"),
        /** Not the samples, but the objects that the operator has created for them. */
        CHILDREN("the samples' children were deleted");

        private final String title;

        Deletion(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    /** Decides how long a step waits. */
    public interface Goal {
        /** Judges a run as if its current step ended now. */
        Status assess(Run soFar);
    }

    /** How far a step is from its goal. */
    public enum Status {
        /** The state is the expected one, so the step need not wait for the quiet period. */
        REACHED,
        /** No particular state is expected. */
        OPEN,
        /** Work is outstanding, which a retry may complete. */
        OUTSTANDING,
        /** Work is outstanding, and the run ends after this step unless a retry completes it. */
        DEVIATING
    }

    /** Returns a run without a fault. */
    public static Plan of(List<List<Manifest>> revisions, Deletion deletion, Duration quietPeriod, Goal goal) {
        return new Plan(revisions, deletion, quietPeriod, Fault.NONE, goal, true, false);
    }

    /** Returns a run that only measures requests and memory. */
    public static Plan measuring(List<Manifest> objects, Deletion deletion, Duration quietPeriod) {
        return new Plan(List.of(objects), deletion, quietPeriod, Fault.NONE, _ -> Status.OPEN, false, true);
    }

    public Plan with(Fault newFault) {
        return new Plan(revisions, deletion, quietPeriod, newFault, goal, patient, measuring);
    }

    /** Returns this plan without the wait for late retries, to repeat what a patient run has shown. */
    public Plan impatient() {
        return new Plan(revisions, deletion, quietPeriod, fault, goal, false, measuring);
    }
}
