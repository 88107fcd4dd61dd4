package io.myriad.check.checks;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.myriad.check.launch.Check;
import io.myriad.check.launch.Fault;
import io.myriad.check.launch.Unknown;
import io.myriad.check.model.Listing;
import io.myriad.check.model.Reference;
import io.myriad.check.model.Run;
import io.myriad.check.report.Finding;
import io.myriad.check.report.Result;
import io.myriad.check.run.Plan;
import io.myriad.terminal.Progress;

/** Injects faults, and finds the runs that then deviate from the {@link Baseline}. */
final class Survives {
    /** The runs in which one fault may fail to take effect. */
    private static final int MAX_ATTEMPTS = 4;
    private static final int SHOWN_DIFFERENCES = 6;
    private static final int SHOWN_FAULTS = 10;

    private final Runs runs;
    private final List<Run> clean = new ArrayList<>();
    private final Baseline baseline = new Baseline(clean);
    /** Clients back off after a fault, so these runs have a longer quiet period than the first clean ones. */
    private final Duration quietPeriod;
    /** The longest quiet period of a clean run that was added because of a deviation. */
    private Duration coveredPause = Duration.ZERO;

    /** A run, and the fault that it was meant to have. */
    private record Trial(Fault fault, Run run) {}

    Survives(Runs runs) {
        this.runs = runs;
        this.quietPeriod = runs.limits.quietPeriod().multipliedBy(2);
    }

    /** Injects one fault, or all of the check if {@code only} is {@link Fault#NONE}. */
    Result check(Check check, Fault only) throws IOException, InterruptedException {
        Run first = runs.clean(false);
        Evidence evidence = runs.evidence(check);
        boolean firstFails = runs.obstacles().stuck() || !isComparable(first);
        if (firstFails || !isComparable(runs.clean(true))) {
            return evidence.notRun("the operator does not finish without faults, so there is no state to compare with",
                    Excerpts.ofRun(runs.clean(!firstFails)));
        }
        if (clean.isEmpty()) {
            clean.addAll(List.of(first, runs.clean(true)));
        }
        List<Fault> all = !only.equals(Fault.NONE)
                ? List.of(only)
                : check == Check.SURVIVES_CRASHES ? FaultChoice.crashes(first) : FaultChoice.staleness(first);
        List<Fault> chosen = FaultChoice.spread(all, runs.limits.faults());
        if (chosen.size() < all.size()) {
            evidence.unknowns.add(Unknown.Kind.UNTRIED.about("max-faults",
                    "only " + chosen.size() + " of " + all.size() + " faults were chosen; raise --max-faults"));
        }
        FaultQueue queue = new FaultQueue(chosen);
        int injected = runs.progress.step("Injecting " + Listing.count(chosen.size(), "fault") + " for " + check.text(),
                step -> inject(queue, only.equals(Fault.NONE), evidence, step));
        if (injected == 0) {
            evidence.unknowns.add(Unknown.Kind.NO_RESULT.of("no fault took effect"));
        }
        runs.tried.add(Listing.count(injected, check == Check.SURVIVES_CRASHES ? "restart" : "API fault"));
        int untried = queue.pending().size();
        int tried = chosen.size() - untried;
        if (untried > 0) {
            recordStop(queue, evidence);
        }
        return evidence.result((injected < tried ? injected + " of " : "") + Listing.count(tried, "fault")
                + " took effect, each in a run of its own"
                + (untried == 0 ? "." : "; " + untried + " more not tried."));
    }

    private static void recordStop(FaultQueue queue, Evidence evidence) {
        String stopped = "stopped after " + queue.deviations() + " deviations; --replay injects one of the rest: "
                + Listing.of(queue.pending(), SHOWN_FAULTS);
        if (evidence.findings.isEmpty()) {
            evidence.unknowns.add(Unknown.Kind.UNTRIED.of(stopped));
        } else {
            evidence.notes.add(stopped);
        }
    }

    private static boolean isComparable(Run run) {
        return run.exit().isEmpty() && run.settled();
    }

    /** Returns the number of faults that took effect. */
    private int inject(FaultQueue queue, boolean movable, Evidence evidence, Progress.Step progress)
            throws IOException, InterruptedException {
        Set<String> reported = new HashSet<>();
        int injected = 0;
        int total = queue.pending().size();
        while (queue.hasNext()) {
            Fault fault = queue.next();
            progress.detail("(" + (total - queue.pending().size()) + " of " + total + ": " + fault + ")");
            if (fault.equals(Fault.DOWN_CHILDREN)) {
                injected += new Restoration(runs, baseline, evidence).check() ? 1 : 0;
                continue;
            }
            Trial trial = untilInjected(fault, movable);
            recordInjection(fault, trial, evidence);
            injected += trial.run.injection().tookEffect() ? 1 : 0;
            Optional<Baseline.Deviation> deviation = baseline.deviation(trial.run, trial.fault);
            if (deviation.isEmpty()) {
                continue;
            }
            if (reported.containsAll(deviation.get().subjects())) {
                evidence.notes.add("the same happens " + trial.fault.description());
                queue.deviated(fault, true);
            } else if (!evidence.accept(finding(trial, deviation.get(), deviation.get().differences()))) {
                confirm(trial, deviation.get(), reported, evidence);
                queue.deviated(fault, false);
            }
        }
        return injected;
    }

    private Trial untilInjected(Fault chosen, boolean movable) throws IOException, InterruptedException {
        Fault fault = chosen;
        Run run = runWith(fault);
        for (int attempt = 1; attempt < MAX_ATTEMPTS && !run.injection().tookEffect()
                && baseline.deviation(run, fault).isEmpty(); attempt++) {
            fault = movable ? FaultChoice.afterMiss(fault, run, clean) : fault;
            run = runWith(fault);
        }
        return new Trial(fault, run);
    }

    private static void recordInjection(Fault chosen, Trial trial, Evidence evidence) {
        Run.Injection injection = trial.run.injection();
        if (!injection.tookEffect()) {
            evidence.unknowns.add(Unknown.Kind.UNTRIED.about(chosen.toString(),
                    "the fault " + chosen + " did not take effect: "
                            + (injection.failure().isEmpty()
                                    ? "no run has reached its request or step"
                                    : trial.run.secrets().quote(injection.failure(), Excerpts.SHOWN_CHARACTERS)))
                    .with(Excerpts.ofRun(trial.run).with(chosen)));
        } else if (!trial.fault.equals(chosen)) {
            evidence.notes.add(chosen + " was injected as " + trial.fault
                    + ", since the operator needed fewer updates for the same result");
        }
        trial.run.gaps()
                .forEach(gap -> evidence.unknowns.add(Unknown.Kind.UNSETTLED.of(gap).in(trial.fault.description())
                        .with(Excerpts.ofRun(trial.run).with(trial.fault))));
    }

    private Plan plan(Fault fault) {
        return runs.plan(quietPeriod, baseline.goal(fault)).with(fault);
    }

    /** Whatever the operator does late, or only sometimes, is no deviation, so one may add a clean run that waits as long. */
    private Run runWith(Fault fault) throws IOException, InterruptedException {
        Run run = runs.run(plan(fault));
        Duration pause = Baseline.longestPause(run);
        if (baseline.deviation(run, fault).isEmpty() || pause.compareTo(coveredPause) < 0) {
            return run;
        }
        coveredPause = Collections.max(List.of(quietPeriod, pause.plus(runs.limits.quietPeriod())));
        Stream.of(runs.run(runs.plan(coveredPause, Goals.besides(clean.getFirst())))).filter(Survives::isComparable)
                .forEach(clean::add);
        // A run ends at its first deviation, so its later steps are still to be taken.
        return baseline.deviation(run, fault).isPresent() ? run : runs.run(plan(fault));
    }

    private void confirm(Trial trial, Baseline.Deviation deviation, Set<String> reported, Evidence evidence)
            throws IOException, InterruptedException {
        Fault fault = trial.fault;
        // A deviation that follows a late retry shows only if the repetition waits for that too.
        Plan repetition = Baseline.longestPause(trial.run).compareTo(quietPeriod) < 0
                ? plan(fault).impatient()
                : plan(fault);
        Set<String> again = baseline.deviation(runs.run(repetition), fault).map(Baseline.Deviation::subjects)
                .orElse(Set.of());
        List<Reference.Difference> differences = deviation.differences().stream()
                .filter(difference -> again.contains(difference.subject())).toList();
        if (differences.isEmpty() || !trial.run.injection().tookEffect() || !trial.run.gaps().isEmpty()) {
            evidence.unknowns.add(Unknown.Kind.UNREPEATED.about(fault.toString(),
                    "a deviation that could not be confirmed "
                            + fault.description() + ": " + deviation.differences().getFirst().text() + " (fault "
                            + fault + ")")
                    .with(finding(trial, deviation, deviation.differences()).excerpt()));
            return;
        }
        reported.addAll(deviation.subjects());
        evidence.findings.add(finding(trial, deviation, differences));
    }

    private static Finding finding(Trial trial, Baseline.Deviation deviation, List<Reference.Difference> differences) {
        List<String> details = new ArrayList<>(
                differences.stream().limit(SHOWN_DIFFERENCES).map(Reference.Difference::text).toList());
        if (details.size() < differences.size()) {
            details.add("and " + Listing.count(differences.size() - details.size(), "more difference"));
        }
        if (deviation.repairable()) {
            details.add("waited " + trial.run.lastStepSeconds()
                    + " s; raise --wait if the operator retries later than that");
        }
        return Excerpts.aroundFault(trial.run, trial.fault, deviation.endMillis(), deviation.summary(), details);
    }
}
