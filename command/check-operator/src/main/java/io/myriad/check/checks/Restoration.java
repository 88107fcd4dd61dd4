package io.myriad.check.checks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import io.myriad.api.StatusException;
import io.myriad.check.launch.Excerpt;
import io.myriad.check.launch.Fault;
import io.myriad.check.launch.Unknown;
import io.myriad.check.model.Run;
import io.myriad.check.model.Snapshot;
import io.myriad.check.report.Finding;
import io.myriad.check.run.Plan;

/**
 * Finds children that the operator recreates only if it sees their deletion. It need not recreate any, so a run in which it
 * stays up decides what is expected.
 */
final class Restoration {
    private static final Fault FAULT = Fault.DOWN_CHILDREN;

    private final Runs runs;
    private final Plan.Goal revisions;
    private final Evidence evidence;
    private boolean tookEffect;

    Restoration(Runs runs, Baseline baseline, Evidence evidence) {
        this.runs = runs;
        this.revisions = baseline.goal(Fault.NONE);
        this.evidence = evidence;
    }

    /** Injects {@link Fault#DOWN_CHILDREN}, and returns whether it took effect. */
    boolean check() throws IOException, InterruptedException {
        try {
            evidence.add(evidence.repeated(this::search), false);
        } catch (StatusException e) {
            untried(runs.clean(false).secrets().mask(e.status().message()), Excerpt.NONE);
        }
        return tookEffect;
    }

    private List<Finding> search(boolean repetition) throws IOException, InterruptedException {
        Run up = runs.run(plan(_ -> Plan.Status.OPEN));
        if (!isComplete(up)) {
            return List.of();
        }
        Plan plan = plan(soFar -> missing(up, soFar).isEmpty() ? Plan.Status.REACHED : Plan.Status.OUTSTANDING)
                .with(FAULT);
        Run down = runs.run(repetition ? plan.impatient() : plan);
        if (!isComplete(down)) {
            return List.of();
        }
        tookEffect = true;
        List<String> details = new ArrayList<>(missing(up, down));
        if (details.isEmpty()) {
            return List.of();
        }
        details.add("waited " + down.lastStepSeconds() + " s");
        return List.of(Excerpts.aroundFault(down, FAULT, Long.MAX_VALUE, "an object is not recreated", details));
    }

    private Plan plan(Plan.Goal afterDeletion) {
        return Plan.of(runs.samples.revisions(), Plan.Deletion.CHILDREN, runs.limits.quietPeriod(),
                soFar -> (soFar.endsWithDeletion() ? afterDeletion : revisions).assess(soFar));
    }

    private boolean isComplete(Run run) {
        if (!run.endsWithDeletion()) {
            untried(run.exit().isEmpty() ? "a run has deviated before their deletion" : run.exit(),
                    Excerpts.ofRun(run));
        } else if (run.children().isEmpty()) {
            untried("the samples have no children", Excerpts.ofRun(run));
        } else if (!run.gaps().isEmpty()) {
            untried(run.gaps().getFirst(), Excerpts.ofRun(run));
        } else {
            return true;
        }
        return false;
    }

    private void untried(String cause, Excerpt excerpt) {
        evidence.unknowns.add(Unknown.Kind.UNTRIED.about(FAULT.toString(),
                "the deletion of the samples' children has no result: " + cause).with(excerpt.with(FAULT)));
    }

    /** Describes the children that only the first run has recreated. They are counted, since their names may be random. */
    static List<String> missing(Run up, Run down) {
        Snapshot before = down.applied().getLast().state();
        Snapshot restored = up.steps().getLast().state();
        Snapshot end = down.steps().getLast().state();
        return down.children().stream().filter(key -> !end.contents().containsKey(key)
                && end.count(key.named("")) < Math.min(before.count(key.named("")), restored.count(key.named(""))))
                .map(key -> key + " is missing, although the operator recreates such objects if it sees their deletion")
                .toList();
    }
}
