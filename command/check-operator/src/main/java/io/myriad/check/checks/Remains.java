package io.myriad.check.checks;

import java.util.List;
import java.util.regex.Pattern;

import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Run;
import io.myriad.check.model.Snapshot;

/** The rules for objects that outlive the samples, or the revision that they were made for. */
final class Remains {
    private static final Pattern HISTORY = Pattern
            .compile("jobs|replicasets|.*(revisions|runs|requests|backups|snapshots)");
    /** The finalizers that controllers of Kubernetes remove. */
    private static final Pattern BUILT_IN_FINALIZER = Pattern.compile("(batch\\.|service\\.)?kubernetes\\.io/.*");

    private Remains() {}

    /** Returns the objects that a finalizer keeps after the deletion of the samples. */
    static List<ObjectKey> stuck(Run run) {
        if (!run.endsWithDeletion()) {
            return List.of();
        }
        Snapshot end = run.steps().getLast().state();
        return end.objects().keySet().stream().filter(key -> !end.blockingFinalizers(key).isEmpty()).toList();
    }

    /** Returns the objects that were created after the operator's start, and exist after the deletion of the samples. */
    static List<ObjectKey> leftBehind(Run run) {
        return !run.endsWithDeletion()
                ? List.of()
                : run.steps().getLast().state().added().stream()
                        .filter(key -> !run.steps().getFirst().state().objects().containsKey(key)).toList();
    }

    /** Whether the deletion of the samples is incomplete. */
    static boolean areOutstanding(Run run) {
        return !stuck(run).isEmpty() || !leftBehind(run).stream().allMatch(Remains::keepsData);
    }

    static boolean keepsData(ObjectKey key) {
        return key.groupResource().equals("persistentvolumeclaims");
    }

    /** Whether objects of this kind are commonly kept after a revision, for their data or as its record. */
    static boolean isKeptOnPurpose(ObjectKey key) {
        return keepsData(key) || HISTORY.matcher(key.resource()).matches() || key.name().startsWith("sh.helm.release.");
    }

    /** Whether a deletion has to wait for the operator. */
    static boolean usesFinalizers(Run run) {
        return run.steps().stream().map(Run.Step::state)
                .flatMap(state -> state.objects().keySet().stream().flatMap(key -> state.finalizers(key).stream()))
                .anyMatch(BUILT_IN_FINALIZER.asMatchPredicate().negate());
    }

    /**
     * Returns the objects of earlier revisions that the last one does not need. A collection without surplus objects has
     * none, since its names may be random.
     *
     * @param direct the state of a run that has created the last revision directly
     */
    static List<ObjectKey> obsolete(Run run, Snapshot direct) {
        List<Run.Step> applied = run.applied();
        if (applied.size() < 2) {
            return List.of();
        }
        Snapshot last = applied.getLast().state();
        Snapshot previous = applied.get(applied.size() - 2).state();
        return last.added().stream()
                .filter(key -> !direct.objects().containsKey(key) && previous.count(key.unnumbered()) > 0
                        && last.count(key.named("")) > direct.count(key.named("")))
                .map(ObjectKey::unnumbered).distinct().toList();
    }
}
