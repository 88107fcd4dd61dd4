package io.myriad.check.checks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.check.launch.Fault;
import io.myriad.check.model.ApiCall;
import io.myriad.check.model.Fields;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Reference;
import io.myriad.check.model.Run;
import io.myriad.check.model.Snapshot;
import io.myriad.check.run.Plan;

/** The rules by which a run with a fault is compared with clean runs, which have all taken the same steps. */
record Baseline(List<Run> clean) {
    /**
     * What a run did differently, in its first step that did so.
     *
     * @param endMillis when that step ended, since the run began
     * @param repairable whether a later retry could remove the differences
     */
    record Deviation(long endMillis, String summary, List<Reference.Difference> differences, boolean repairable) {
        Set<String> subjects() {
            return differences.stream().map(Reference.Difference::subject).collect(Collectors.toSet());
        }
    }

    /** Lets each step wait until it has reached the state of the clean runs. */
    Plan.Goal goal(Fault fault) {
        return soFar -> differences(soFar, soFar.steps().size() - 1, fault).isEmpty()
                ? Plan.Status.REACHED
                : Plan.Status.DEVIATING;
    }

    Optional<Deviation> deviation(Run run, Fault fault) {
        if (!run.exit().isEmpty()) {
            return Optional.of(new Deviation(Long.MAX_VALUE, "the operator does not recover",
                    List.of(new Reference.Difference("exit", run.exit())), false));
        }
        for (int index = 1; index < run.steps().size(); index++) {
            String after = "after " + run.steps().get(index).title() + ", ";
            long end = run.steps().get(index).endMillis();
            Optional<Deviation> first = Stream.of(
                    new Deviation(end, after + "the state differs from a clean run", differences(run, index, fault),
                            true),
                    new Deviation(end, after + "a restart replaces a generated value", replacedValues(run, index),
                            false),
                    // Removing what an interrupted attempt has left is a way to recover from a crash.
                    new Deviation(end, after + "the operator deletes an object that clean runs keep",
                            fault.kind() == Fault.Kind.CRASH ? List.of() : surplusDeletions(run, index), false))
                    .filter(deviation -> !deviation.differences.isEmpty()).findFirst();
            if (first.isPresent()) {
                return first;
            }
        }
        return Optional.empty();
    }

    private List<Reference.Difference> differences(Run run, int index, Fault fault) {
        Run.Step step = run.steps().get(index);
        List<Run.Step> expected = clean.stream().map(each -> each.steps().get(index)).toList();
        List<Reference.Difference> differences = new ArrayList<>();
        // A new process starts some informers only when it needs them.
        if (run.injection().tookEffect() && run.injection().restart() == null && fault.kind() == Fault.Kind.EXPIRE
                && !step.watched().contains(fault.resource())
                && clean.stream().flatMap(each -> each.steps().stream().skip(1))
                        .allMatch(each -> each.watched().contains(fault.resource()))) {
            differences.add(new Reference.Difference("watch", "the operator no longer watches " + fault.resource()
                    + ": after status 410 (too old resource version) it has to list them again"));
        }
        differences.addAll(new Reference(expected.stream().map(Run.Step::state).toList(), run.secrets())
                .differences(step.state()));
        if (!step.settled()) {
            differences.add(new Reference.Difference("writes", "the operator keeps writing"));
        }
        return differences;
    }

    /** Returns the values that differ in each run and that clean runs keep, but that have changed since a restart. */
    private List<Reference.Difference> replacedValues(Run run, int index) {
        Run.Restart restart = run.injection().restart();
        if (restart == null || restart.step() > index) {
            return List.of();
        }
        List<Reference.Difference> differences = new ArrayList<>();
        run.steps().get(index).state().contents().forEach((key, fields) -> {
            Map<String, String> before = restart.state().contents().getOrDefault(key, Collections.emptySortedMap());
            Fields.differing(before, fields).stream()
                    .filter(path -> isGenerated(path, before.get(path)) && isGenerated(path, fields.get(path))
                            && !isReplacedInCleanRuns(key, path, restart.step(), index) && !isOwnCertificate(key, path))
                    .forEach(path -> differences.add(new Reference.Difference(key.named("") + " " + path,
                            key + ": " + path + " has another value than before the restart")));
        });
        return differences;
    }

    private Stream<Snapshot> cleanStates() {
        return clean.stream().flatMap(run -> run.steps().stream()).map(Run.Step::state);
    }

    private boolean isGenerated(String path, @Nullable String value) {
        return value != null && cleanStates().flatMap(state -> state.contents().values().stream())
                .noneMatch(fields -> value.equals(fields.get(path)));
    }

    private boolean isReplacedInCleanRuns(ObjectKey key, String path, int firstStep, int lastStep) {
        boolean fixedName = cleanStates().anyMatch(state -> state.contents().containsKey(key));
        return clean.stream().flatMap(run -> run.calls().stream())
                .filter(call -> call.step() >= firstStep && call.step() <= lastStep
                        && (fixedName ? call.object().equals(key) : call.object().named("").equals(key.named(""))))
                .anyMatch(call -> call.isDeletion()
                        || (call.change() != null && call.change().replaced().contains(path)));
    }

    /** Many operators issue the certificate of their own server at each start, before there is any sample. */
    private boolean isOwnCertificate(ObjectKey key, String path) {
        return path.matches(".*(caBundle|\\.(crt|key|pem))")
                && clean.getFirst().steps().getFirst().state().contents().containsKey(key);
    }

    /** Returns the objects that the operator has deleted up to a step, beyond as many of their collection as in clean runs. */
    private List<Reference.Difference> surplusDeletions(Run run, int index) {
        if (run.steps().get(index).action() == Run.Action.DELETE) {
            return List.of();
        }
        List<ObjectKey> deleted = deleted(run, index);
        List<List<ObjectKey>> usual = clean.stream().map(each -> deleted(each, index)).toList();
        return deleted.stream()
                .filter(key -> usual.stream()
                        .noneMatch(keys -> keys.contains(key) || countLike(key, keys) >= countLike(key, deleted)))
                .map(key -> new Reference.Difference(key.named("") + " deleted", key + " was deleted")).toList();
    }

    private static List<ObjectKey> deleted(Run run, int lastStep) {
        return run.calls().stream().filter(call -> call.step() <= lastStep && call.isDeletion()).map(ApiCall::object)
                .distinct().toList();
    }

    private static long countLike(ObjectKey key, List<ObjectKey> keys) {
        return keys.stream().filter(other -> other.named("").equals(key.named(""))).count();
    }

    /** Returns the longest time within a step of a run that has passed before a write that changed something. */
    static Duration longestPause(Run run) {
        long longest = 0;
        long previous = 0;
        for (ApiCall call : run.calls().stream().filter(each -> each.isEffective() && each.step() > 0).toList()) {
            longest = Math.max(longest, call.millis() - Math.max(previous, run.startMillis(call.step())));
            previous = call.millis();
        }
        return Duration.ofMillis(longest);
    }
}
