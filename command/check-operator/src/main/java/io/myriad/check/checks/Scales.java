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
import io.myriad.check.launch.Excerpt;
import io.myriad.check.launch.Fault;
import io.myriad.check.launch.Unknown;
import io.myriad.check.model.ApiCall;
import io.myriad.check.model.Listing;
import io.myriad.check.model.Run;
import io.myriad.check.report.Finding;
import io.myriad.check.report.Result;
import io.myriad.check.run.Plan;
import io.myriad.check.run.UnrelatedObjects;
import io.myriad.terminal.UserError;

/**
 * Finds memory above the limit, memory and requests that grow with the cluster or faster than the samples, polling, and
 * repeated full lists.
 */
final class Scales {
    private static final int FEW = 5;
    private static final int MANY = 4 * FEW;
    /** These runs only count requests and memory, so they need not wait for late writes. */
    private static final Duration QUIET_PERIOD = Duration.ofSeconds(3);

    private final Runs runs;
    private final Evidence evidence;
    private final Growth growth;
    private final Duration quietPeriod;

    private Scales(Runs runs, OptionalLong limitBytes) throws IOException, InterruptedException {
        this.evidence = runs.evidence(Check.SCALES);
        this.runs = runs;
        this.growth = new Growth(evidence, limitBytes);
        this.quietPeriod = Collections.min(List.of(QUIET_PERIOD, runs.limits.quietPeriod()));
    }

    /** Leaves the unrelated objects in the cluster, so no other check may make a run afterwards. */
    static Result check(Runs runs, OptionalLong limitBytes) throws IOException, InterruptedException {
        Run clean = runs.clean(false);
        return clean.exit().isEmpty()
                ? new Scales(runs, limitBytes).check(clean)
                : runs.evidence(Check.SCALES).notRun(clean.exit(), Excerpt.NONE);
    }

    private Result check(Run small) throws IOException, InterruptedException {
        Obstacles obstacles = runs.obstacles();
        evidence.add(evidence.repeated(repetition -> growth.polling(runs.clean(repetition), runs.limits.quietPeriod())),
                obstacles.any());
        // The number of requests of an operator that keeps writing or retrying depends on the time.
        boolean steady = !obstacles.stuck() && small.settled();
        if (steady) {
            evidence.add(evidence.repeated(_ -> withSamples()), obstacles.blocked());
        } else {
            copiesNotMeasured("the operator does not finish one", Excerpts.ofRun(small));
        }
        Runs.Peak peak = runs.peak();
        List<Finding> aboveLimit = evidence.repeated(repetition -> growth.aboveLimit(repetition
                ? runs.progress.step("Repeating the run with the most memory", _ -> runs.run(peak.plan()))
                : peak.run(),
                "with " + Listing.count(peak.plan().revisions().getFirst().size(), "sample")
                        + (peak.plan().fault().equals(Fault.NONE) ? "" : ", " + peak.plan().fault().description())));
        evidence.add(aboveLimit, false);
        return withUnrelatedObjects(small, obstacles, steady, !aboveLimit.isEmpty());
    }

    private Result withUnrelatedObjects(Run small, Obstacles obstacles, boolean steady, boolean aboveLimit)
            throws IOException, InterruptedException {
        try {
            runs.progress
                    .step(String.format(Locale.ROOT, "Creating %,d unrelated objects on %,d nodes",
                            UnrelatedObjects.COUNT,
                            UnrelatedObjects.NODES), step -> {
                                runs.runner.addUnrelatedObjects(step);
                                return true;
                            });
        } catch (UserError e) {
            evidence.unknowns.add(Unknown.Kind.UNTRIED.about("large-cluster", String.valueOf(e.getMessage()))
                    .in("in the large cluster"));
            return evidence.result("Only the small cluster was measured.");
        }
        List<Run> large = new ArrayList<>();
        evidence.add(evidence.repeated(_ -> {
            large.add(runs.run("Creating and deleting the samples among them",
                    Plan.measuring(runs.samples.revisions().getFirst(), Plan.Deletion.REVERSE, quietPeriod)));
            List<Finding> memory = growth.memoryWithCluster(small, large.getLast());
            if (memory.isEmpty() && !aboveLimit) {
                memory = growth.aboveLimit(large.getLast(), "in the large cluster");
            }
            return Stream.concat(memory.stream(),
                    growth.requestsWithCluster(small, large.getLast()).stream().filter(_ -> steady)).toList();
        }), false);
        if (steady && !large.getFirst().settled()) {
            evidence.unknowns.add(Unknown.Kind.UNSETTLED
                    .of("in the large cluster: the operator keeps writing; it may need a longer --wait")
                    .with(Excerpts.ofRun(large.getFirst())));
        }
        if (!obstacles.any()) {
            // The first revision alone may need no write.
            boolean writes = small.callsIn(1).anyMatch(ApiCall::isEffective) || !large.getFirst().exit().isEmpty();
            Obstacles.of(large.getFirst(), runs.assumptions).unknowns().stream()
                    .filter(unknown -> writes || unknown.kind() != Unknown.Kind.NO_RESULT)
                    .forEach(unknown -> evidence.unknowns.add(unknown.in("in the large cluster")));
        }
        runs.tried.add(Listing.count(UnrelatedObjects.COUNT, "unrelated object"));
        return evidence.result(growth.memory(small, large.getFirst()) + ". The most in any run was "
                + Growth.mebibytes(runs.peak().run().peakBytes()) + ".");
    }

    private void copiesNotMeasured(String cause, Excerpt excerpt) {
        evidence.unknowns.add(Unknown.Kind.UNTRIED.about("copies",
                "the growth with the number of samples was not measured: " + cause).with(excerpt));
    }

    private List<Finding> withSamples() throws IOException, InterruptedException {
        List<Run> copies = new ArrayList<>();
        for (int count : List.of(FEW, MANY)) {
            try {
                copies.add(runs.run("Creating " + count + " copies of the last sample",
                        Plan.measuring(runs.samples.withCopies(count), Plan.Deletion.NONE, quietPeriod)));
            } catch (UserError e) {
                copiesNotMeasured("with " + count + " copies of the last sample, "
                        + runs.clean(false).secrets().mask(String.valueOf(e.getMessage())), Excerpt.NONE);
                return List.of();
            }
        }
        copies.forEach(run -> run.gaps().forEach(gap -> evidence.unknowns
                .add(Unknown.Kind.UNSETTLED.of("with copies of the last sample: " + gap).with(Excerpts.ofRun(run)))));
        if (!copies.stream().allMatch(Run::settled)) {
            copiesNotMeasured(
                    "the operator did not finish the copies of the last sample; they may conflict, or need a longer --wait",
                    Excerpts.ofRun(copies.getLast()));
            return List.of();
        }
        return Stream.concat(growth.withSamples(copies.getFirst(), copies.getLast(), FEW, MANY).stream(),
                growth.fullLists(copies.getLast()).stream()).toList();
    }
}
