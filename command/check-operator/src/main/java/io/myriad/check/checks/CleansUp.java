package io.myriad.check.checks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.check.launch.Check;
import io.myriad.check.model.ApiCall;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Run;
import io.myriad.check.model.Snapshot;
import io.myriad.check.report.Finding;
import io.myriad.check.report.Result;
import io.myriad.check.run.Plan;

/** Finds finalizers that stay, and objects that outlive the samples. */
final class CleansUp {
    private final Runs runs;
    private final Evidence evidence = new Evidence(Check.CLEANS_UP);
    private @Nullable Run withoutSamples;

    private CleansUp(Runs runs) {
        this.runs = runs;
    }

    static Result check(Runs runs) throws IOException, InterruptedException {
        CleansUp check = new CleansUp(runs);
        Obstacles obstacles = Obstacles.of(runs.clean(false));
        check.evidence.unknowns.addAll(obstacles.reasons());
        check.evidence.add(check.evidence.repeated(repetition -> check.remains(runs.clean(repetition))),
                obstacles.blocked());
        return check.evidence.result("The samples were deleted.");
    }

    private List<Finding> remains(Run run) throws IOException, InterruptedException {
        if (run.steps().isEmpty() || run.steps().getLast().action() != Run.Action.DELETE) {
            return List.of();
        }
        Snapshot end = run.steps().getLast().state();
        List<Finding> findings = new ArrayList<>();
        for (ObjectKey key : end.objects().keySet()) {
            if (!end.blockingFinalizers(key).isEmpty()) {
                findings.add(evidence.suspect(key.toString(), key + " is not deleted: it keeps the finalizer "
                        + String.join(", ", end.blockingFinalizers(key)), List.of(), writes(run, key)));
            }
        }
        // What a remaining object owns is not deleted before it.
        if (!findings.isEmpty()) {
            return findings;
        }
        for (ObjectKey key : end.added()) {
            if (run.steps().getFirst().state().objects().containsKey(key)) {
                continue;
            }
            if (key.groupResource().equals("persistentvolumeclaims")) {
                evidence.notes.add(key + " remains, which keeps its data");
            } else if (!existsWithoutSamples(key)) {
                findings.add(evidence.suspect(key.toString(), key + " is left behind after the samples were deleted",
                        List.of(),
                        writes(run, key)));
            }
        }
        return findings;
    }

    /** Whether the operator creates the object anyway, just not at once. */
    private boolean existsWithoutSamples(ObjectKey key) throws IOException, InterruptedException {
        if (withoutSamples == null) {
            withoutSamples = runs.run("Running without samples", Plan.creating(List.of(), runs.limits.quietPeriod()));
        }
        return withoutSamples.steps().stream().anyMatch(step -> step.state().objects().containsKey(key));
    }

    private static List<ApiCall> writes(Run run, ObjectKey key) {
        ObjectKey requested = key.named(key.name().replaceFirst("\\*\\d+$", "*"));
        return run.calls().stream().filter(call -> call.isWrite() && call.object().equals(requested)).toList();
    }
}
