package io.myriad.check.model;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One pass of the operator through a scenario.
 *
 * @param steps the steps that were taken; the first is the operator's start
 * @param transfers the bytes that the lists and watches have delivered
 * @param changingWatches the resources whose watches delivered events after the start
 * @param faultMillis when the fault was first injected; -1 if it was not
 * @param contacts the operator's attempts to reach its application or other servers
 * @param gaps what could not be observed completely
 * @param exit the operator's exit code and last output, if it exited and did not recover; otherwise empty
 */
public record Run(List<Step> steps, List<ApiCall> calls, Map<Transfer, Long> transfers, Set<String> changingWatches,
        long faultMillis, List<String> contacts, List<String> gaps, String exit) {
    public enum Action {
        START, APPLY, DELETE
    }

    /**
     * The outcome of a step.
     *
     * @param title a phrase such as "the samples were created"
     * @param settled whether the operator stopped writing
     * @param endMillis when the step ended, since the run began
     * @param unready why samples or pods are not ready
     * @param implied the permissions that the operator's writes need besides their verbs, such as those in the roles that it has written
     * @param peakBytes the highest resident memory of the operator's processes
     */
    public record Step(Action action, String title, boolean settled, long endMillis, Snapshot state,
            List<String> unready, List<Grant> implied, long peakBytes) {}

    /**
     * The lists and watches that ask for the same objects.
     *
     * @param metadataOnly whether they ask for PartialObjectMetadata
     */
    public record Transfer(ObjectKey collection, String selector, boolean metadataOnly) {
        @Override
        public String toString() {
            return (metadataOnly ? "the metadata of " : "") + collection
                    + (collection.namespace().isEmpty() ? " in the whole cluster" : "")
                    + (selector.isEmpty() ? "" : " with " + selector);
        }
    }

    public Stream<ApiCall> callsIn(int step) {
        return calls.stream().filter(call -> call.step() == step);
    }

    /** Returns the requests that the operator's ServiceAccount lacks a permission for. */
    public List<ApiCall> denied() {
        // RBAC also rejects a role or binding with permissions that its writer lacks.
        return calls.stream().filter(call -> !call.has(ApiCall.Trait.OTHER_USER) && (call.has(ApiCall.Trait.DENIED)
                || (call.code() == 403 && call.object().group().equals(Grant.RBAC_GROUP)))).toList();
    }

    /** Whether the operator stopped writing in every step. */
    public boolean settled() {
        return steps.stream().allMatch(Step::settled);
    }

    /** Returns the operator's highest memory usage. */
    public long peakBytes() {
        return peakBytes(steps.size());
    }

    /** Returns the operator's highest memory usage up to and including a step. */
    public long peakBytes(int lastStep) {
        return steps.stream().limit(lastStep + 1L).mapToLong(Step::peakBytes).max().orElse(0);
    }
}
