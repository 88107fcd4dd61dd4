package io.myriad.check.model;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * One pass of the operator through a scenario.
 *
 * @param steps the steps that were taken; the first is the operator's start
 * @param transfers the bytes that the lists and watches have delivered
 * @param changingWatches the resources whose watches delivered events after the start
 * @param injection what has become of the fault
 * @param contacts the operator's attempts to reach its application or other servers
 * @param ownerGrants the missing permissions that only OwnerReferencesPermissionEnforcement requires
 * @param gaps what could not be observed completely
 * @param exit the operator's exit code and last output, if it exited and did not recover; otherwise empty
 * @param secrets what must be masked in the log, in messages and in values
 */
public record Run(List<Step> steps, List<ApiCall> calls, Map<Transfer, Long> transfers, Set<String> changingWatches,
        Injection injection, List<Contact> contacts, Set<Grant> ownerGrants, List<String> gaps, String exit,
        List<LogLine> log, SecretValues secrets) {
    public enum Action {
        START, APPLY, DELETE
    }

    /**
     * The outcome of a step.
     *
     * @param title a phrase such as "the samples were created"
     * @param settled whether the operator stopped writing
     * @param endMillis when the step ended, since the run began
     * @param ready whether a sample reports that it is ready
     * @param unready why samples or pods are not ready
     * @param implied the permissions that the operator's writes need besides their verbs, such as those in the roles that it has written
     * @param watched the resources of the watches that were open at its end
     * @param peakBytes the highest memory usage of the operator's processes
     */
    public record Step(Action action, String title, boolean settled, long endMillis, Snapshot state, boolean ready,
            List<String> unready, List<Grant> implied, Set<String> watched, long peakBytes) {}

    /**
     * The outcome of a fault.
     *
     * @param millis when it first took effect; -1 if it did not
     * @param failure why an attempt to inject it has failed, or empty
     * @param restart the first restart of the operator; null if there was none
     */
    public record Injection(long millis, String failure, @Nullable Restart restart) {
        public static final Injection NONE = new Injection(-1, "", null);

        public boolean tookEffect() {
            return millis >= 0;
        }
    }

    /** The state that a restarted operator has found, in the step with this index. */
    public record Restart(int step, Snapshot state) {}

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
        return calls.stream().filter(ApiCall::lacksPermission).toList();
    }

    /** Returns the steps that have created or revised the samples. */
    public List<Step> applied() {
        return steps.stream().filter(step -> step.action == Action.APPLY).toList();
    }

    /** Whether the last step has deleted the samples. */
    public boolean endsWithDeletion() {
        return !steps.isEmpty() && steps.getLast().action == Action.DELETE;
    }

    /** Returns when a step began, since the run began. */
    public long startMillis(int step) {
        return step == 0 ? 0 : steps.get(step - 1).endMillis;
    }

    /** Returns the duration of the last step in seconds. */
    public long lastStepSeconds() {
        return (steps.getLast().endMillis - startMillis(steps.size() - 1)) / 1000;
    }

    /** Returns the objects that the operator has created for the samples, and that exist after their last revision. */
    public List<ObjectKey> children() {
        Set<ObjectKey> created = calls.stream()
                .filter(call -> call.step() > 0 && call.isEffective() && call.code() == 201)
                .map(ApiCall::object).collect(Collectors.toSet());
        // A request with generateName is recorded under its prefix, to which the server appends five characters.
        return applied().getLast().state().contents().keySet().stream()
                .filter(key -> created.contains(key)
                        || created.contains(key.named(key.name().replaceFirst(".{5}$", "*"))))
                .toList();
    }

    /** Returns the writes to an object of a snapshot. */
    public List<ApiCall> writesTo(ObjectKey key) {
        return calls.stream().filter(call -> call.isWrite() && call.object().equals(key.unnumbered())).toList();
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
