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
import io.myriad.check.launch.Unknown;
import io.myriad.check.model.Fault;
import io.myriad.check.model.Listing;
import io.myriad.check.model.Reference;
import io.myriad.check.model.Run;
import io.myriad.check.report.Result;
import io.myriad.check.run.Plan;
import io.myriad.terminal.Progress;

/** Injects faults, and finds the runs that then deviate from the {@link Baseline}. */
final class Survives {
    /** A deviation takes a long wait to confirm, and further ones tend to have the same cause. */
    private static final int MAX_DEVIATIONS = 3;
    /** The runs in which one fault may fail to take effect. */
    private static final int MAX_ATTEMPTS = 4;
    private static final int SHOWN_DIFFERENCES = 6;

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
        if (runs.obstacles().stuck() || !isComparable(first) || !isComparable(runs.clean(true))) {
            return evidence.notRun("the operator does not finish without faults, so there is no state to compare with");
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
        int injected = runs.progress.step("Injecting " + Listing.count(chosen.size(), "fault") + " for " + check.text(),
                step -> inject(chosen, only.equals(Fault.NONE), evidence, step));
        if (injected == 0) {
            evidence.unknowns.add(Unknown.Kind.NO_RESULT.of("no fault took effect"));
        }
        runs.tried.add(Listing.count(injected, check == Check.SURVIVES_CRASHES ? "restart" : "API fault"));
        return evidence
                .result((injected < chosen.size() ? injected + " of " : "") + Listing.count(chosen.size(), "fault")
                        + " took effect, each in a run of its own.");
    }

    private static boolean isComparable(Run run) {
        return run.exit().isEmpty() && run.settled();
    }

    /** Returns the number of faults that took effect. */
    private int inject(List<Fault> faults, boolean movable, Evidence evidence, Progress.Step progress)
            throws IOException, InterruptedException {
        Set<String> reported = new HashSet<>();
        int injected = 0;
        int deviations = 0;
        for (int i = 0; i < faults.size(); i++) {
            if (deviations == MAX_DEVIATIONS) {
                String stopped = "stopped after " + deviations + " deviations; "
                        + Listing.count(faults.size() - i, "fault") + " not tried";
                if (evidence.findings.isEmpty()) {
                    evidence.unknowns.add(Unknown.Kind.UNTRIED.of(stopped));
                } else {
                    evidence.notes.add(stopped);
                }
                break;
            }
            Fault fault = faults.get(i);
            progress.detail("(" + (i + 1) + " of " + faults.size() + ": " + fault + ")");
            if (fault.equals(Fault.DOWN_CHILDREN)) {
                injected += new Restoration(runs, baseline, evidence).check() ? 1 : 0;
                continue;
            }
            Trial trial = untilInjected(fault, movable);
            recordInjection(fault, trial, evidence);
            injected += trial.run.injection().tookEffect() ? 1 : 0;
            Optional<Baseline.Deviation> deviation = baseline.deviation(trial.run, trial.fault);
            if (deviation.isPresent()) {
                deviations++;
                confirm(trial, deviation.get(), reported, evidence);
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
                                    : trial.run.secrets().quote(injection.failure(), Excerpts.SHOWN_CHARACTERS))));
        } else if (!trial.fault.equals(chosen)) {
            evidence.notes.add(chosen + " was injected as " + trial.fault
                    + ", since the operator needed fewer updates for the same result");
        }
        trial.run.gaps()
                .forEach(gap -> evidence.unknowns.add(Unknown.Kind.UNSETTLED.of(gap).in(trial.fault.description())));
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
        if (reported.containsAll(deviation.subjects())) {
            evidence.notes.add("the same happens " + fault.description());
            return;
        }
        // A deviation that follows a late retry shows only if the repetition waits for that too.
        Plan repetition = Baseline.longestPause(trial.run).compareTo(quietPeriod) < 0
                ? plan(fault).impatient()
                : plan(fault);
        Set<String> again = baseline.deviation(runs.run(repetition), fault).map(Baseline.Deviation::subjects)
                .orElse(Set.of());
        List<String> differences = deviation.differences().stream()
                .filter(difference -> again.contains(difference.subject()))
                .map(Reference.Difference::text).toList();
        if (differences.isEmpty() || !trial.run.injection().tookEffect() || !trial.run.gaps().isEmpty()) {
            evidence.unknowns.add(Unknown.Kind.UNREPEATED.about(fault.toString(),
                    "a deviation that could not be confirmed "
                            + fault.description() + ": " + deviation.differences().getFirst().text() + " (fault "
                            + fault + ")"));
            return;
        }
        reported.addAll(deviation.subjects());
        List<String> details = new ArrayList<>(differences.subList(0, Math.min(differences.size(), SHOWN_DIFFERENCES)));
        if (details.size() < differences.size()) {
            details.add("and " + Listing.count(differences.size() - details.size(), "more difference"));
        }
        if (deviation.repairable()) {
            details.add("waited " + trial.run.lastStepSeconds()
                    + " s; raise --wait if the operator retries later than that");
        }
        evidence.findings
                .add(Excerpts.aroundFault(trial.run, fault, deviation.endMillis(), deviation.summary(), details));
    }
}
