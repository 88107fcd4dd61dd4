package io.myriad.check.checks;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Stream;

import io.myriad.check.launch.Check;
import io.myriad.check.model.Run;
import io.myriad.check.report.Finding;
import io.myriad.check.report.Result;
import io.myriad.check.run.Plan;
import io.myriad.check.run.UnrelatedObjects;
import io.myriad.terminal.UserError;

/** Finds memory and requests that grow with the cluster or faster than the samples, polling, and repeated full lists. */
final class Scales {
    private static final int FEW = 5;
    private static final int MANY = 4 * FEW;
    /** These runs only count requests and memory, so they need not wait for late writes. */
    private static final Duration QUIET_PERIOD = Duration.ofSeconds(3);

    private final Runs runs;
    private final Evidence evidence = new Evidence(Check.SCALES);
    private final Growth growth;
    private final Duration quietPeriod;

    private Scales(Runs runs, OptionalLong limitBytes) {
        this.runs = runs;
        this.growth = new Growth(evidence, limitBytes);
        this.quietPeriod = Collections.min(List.of(QUIET_PERIOD, runs.limits.quietPeriod()));
    }

    /** Leaves the unrelated objects in the cluster, so no other check may make a run afterwards. */
    static Result check(Runs runs, OptionalLong limitBytes) throws IOException, InterruptedException {
        Run clean = runs.clean(false);
        return clean.exit().isEmpty()
                ? new Scales(runs, limitBytes).check(clean)
                : Result.notRun(Check.SCALES, clean.exit());
    }

    private Result check(Run small) throws IOException, InterruptedException {
        Obstacles obstacles = Obstacles.of(small);
        evidence.unknowns.addAll(obstacles.reasons());
        evidence.add(evidence.repeated(repetition -> growth.polling(runs.clean(repetition), runs.limits.quietPeriod())),
                obstacles.any());
        // The number of requests of an operator that keeps writing or retrying depends on the time.
        boolean steady = !obstacles.blocked() && small.settled();
        if (steady) {
            evidence.add(evidence.repeated(_ -> withSamples()), false);
        } else {
            evidence.unknowns
                    .add("the growth with the number of samples was not measured, as the operator does not finish one");
        }
        runs.progress
                .step(String.format(Locale.ROOT, "Creating %,d unrelated objects on %,d nodes", UnrelatedObjects.COUNT,
                        UnrelatedObjects.NODES), step -> {
                            runs.runner.addUnrelatedObjects(step);
                            return true;
                        });
        List<Run> large = new ArrayList<>();
        evidence.add(evidence.repeated(_ -> {
            large.add(runs.run("Creating and deleting the samples among them",
                    Plan.creatingAndDeleting(runs.samples.revisions().getFirst(), quietPeriod)));
            return Stream.concat(growth.memoryWithCluster(small, large.getLast()).stream(),
                    growth.requestsWithCluster(small, large.getLast()).stream().filter(_ -> steady)).toList();
        }), false);
        if (steady && !large.getFirst().settled()) {
            evidence.unknowns.add("in the large cluster: the operator keeps writing; it may need a longer --wait");
        }
        evidence.unknowns.addAll(Obstacles.of(large.getFirst()).reasons().stream().filter(_ -> !obstacles.any())
                .map(reason -> "in the large cluster: " + reason).toList());
        return evidence.result(growth.memory(small, large.getFirst()) + ".");
    }

    private List<Finding> withSamples() throws IOException, InterruptedException {
        List<Run> copies = new ArrayList<>();
        for (int count : List.of(FEW, MANY)) {
            try {
                copies.add(runs.run("Creating " + count + " copies of the last sample",
                        Plan.creating(runs.samples.withCopies(count), quietPeriod)));
            } catch (UserError e) {
                evidence.unknowns.add("with " + count + " copies of the last sample: " + e.getMessage());
                return List.of();
            }
        }
        copies.stream().flatMap(run -> run.gaps().stream())
                .forEach(gap -> evidence.unknowns.add("with copies of the last sample: " + gap));
        if (!copies.stream().allMatch(Run::settled)) {
            evidence.unknowns.add(
                    "the operator did not finish the copies of the last sample; they may conflict, or need a longer --wait");
            return List.of();
        }
        return Stream.concat(growth.withSamples(copies.getFirst(), copies.getLast(), FEW, MANY).stream(),
                growth.fullLists(copies.getLast()).stream()).toList();
    }
}
