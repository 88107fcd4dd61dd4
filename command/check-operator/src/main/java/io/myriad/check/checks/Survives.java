package io.myriad.check.checks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.myriad.check.launch.Check;
import io.myriad.check.model.ApiCall;
import io.myriad.check.model.Fault;
import io.myriad.check.model.Listing;
import io.myriad.check.model.Reference;
import io.myriad.check.model.Run;
import io.myriad.check.report.Finding;
import io.myriad.check.report.Result;
import io.myriad.check.run.Plan;
import io.myriad.terminal.Progress;

/** Finds states after a fault that differ from those of clean runs. */
final class Survives {
    /** A deviation takes a long wait to confirm, and further ones tend to have the same cause. */
    private static final int MAX_DEVIATIONS = 3;
    private static final int SHOWN_DIFFERENCES = 6;
    private static final int WRITES_BEFORE_FAULT = 4;

    private final Runs runs;
    private final List<Run> clean = new ArrayList<>();
    /** An operator may retry only after a while, so a deviating step waits longer than a clean one. */
    private final Plan patient;
    private boolean hasPatientRun;

    /** What a run did differently, in its first step that did so. */
    private record Deviation(Run run, String summary, List<Reference.Difference> differences) {
        Set<String> subjects() {
            return differences.stream().map(Reference.Difference::subject).collect(Collectors.toSet());
        }
    }

    Survives(Runs runs) {
        this.runs = runs;
        this.patient = Plan.clean(runs.samples, runs.limits.quietPeriod().multipliedBy(2));
    }

    /** Injects one fault, or all of the check if {@code only} is {@link Fault#NONE}. */
    Result check(Check check, Fault only) throws IOException, InterruptedException {
        Run first = runs.clean(false);
        Obstacles obstacles = Obstacles.of(first);
        if (obstacles.blocked()) {
            return Result.notRun(check, obstacles.reasons().getFirst());
        }
        if (!isComparable(first) || !isComparable(runs.clean(true))) {
            return Result.notRun(check,
                    "the operator does not settle without faults, so there is no state to compare with");
        }
        if (clean.isEmpty()) {
            clean.addAll(List.of(first, runs.clean(true)));
        }
        Evidence evidence = new Evidence(check);
        evidence.unknowns.addAll(obstacles.reasons());
        List<Fault> all = !only.equals(Fault.NONE)
                ? List.of(only)
                : check == Check.SURVIVES_CRASHES ? FaultChoice.crashes(first) : FaultChoice.staleness(first);
        List<Fault> chosen = FaultChoice.spread(all, runs.limits.faults());
        if (chosen.size() < all.size()) {
            evidence.unknowns
                    .add("only " + chosen.size() + " of " + all.size() + " faults were chosen; raise --max-faults");
        }
        int injected = runs.progress.step("Injecting " + Listing.count(chosen.size(), "fault") + " for " + check.text(),
                step -> inject(chosen, evidence, step));
        if (injected == 0) {
            evidence.unknowns.add("no fault took effect");
        }
        return evidence.result(Listing.count(injected, "fault") + " took effect, each in a run of its own.");
    }

    private static boolean isComparable(Run run) {
        return run.exit().isEmpty() && run.settled();
    }

    /** Returns the number of faults that took effect. The others name a write that their run did not reach. */
    private int inject(List<Fault> faults, Evidence evidence, Progress.Step progress)
            throws IOException, InterruptedException {
        Set<String> reported = new HashSet<>();
        int injected = 0;
        int deviations = 0;
        for (int i = 0; i < faults.size(); i++) {
            if (deviations == MAX_DEVIATIONS) {
                evidence.notes.add("stopped after " + deviations + " deviations; "
                        + Listing.count(faults.size() - i, "fault") + " not tried");
                break;
            }
            Fault fault = faults.get(i);
            progress.detail("(" + (i + 1) + " of " + faults.size() + ": " + fault + ")");
            Run run = runs.run(patient.with(fault, references()));
            if (deviation(run).isPresent() && !hasPatientRun) {
                // Whatever the operator does late, or only sometimes, is no deviation.
                hasPatientRun = true;
                Stream.of(runs.run(patient)).filter(Survives::isComparable).forEach(clean::add);
                // A run ends at its first deviation, so its later steps are still to be taken.
                run = deviation(run).isPresent() ? run : runs.run(patient.with(fault, references()));
            }
            injected += run.faultMillis() < 0 ? 0 : 1;
            Optional<Deviation> deviation = deviation(run);
            if (deviation.isPresent()) {
                deviations++;
                confirm(fault, deviation.get(), reported, evidence);
            }
        }
        return injected;
    }

    private void confirm(Fault fault, Deviation deviation, Set<String> reported, Evidence evidence)
            throws IOException, InterruptedException {
        if (reported.containsAll(deviation.subjects())) {
            evidence.notes.add("the same happens " + fault.description());
            return;
        }
        Set<String> again = deviation(runs.run(patient.with(fault, references()))).map(Deviation::subjects)
                .orElse(Set.of());
        List<String> differences = deviation.differences.stream()
                .filter(difference -> again.contains(difference.subject()))
                .map(Reference.Difference::text).toList();
        long faultMillis = deviation.run.faultMillis();
        if (!deviation.run.gaps().isEmpty()) {
            evidence.unknowns.add("a deviation " + fault.description() + ", but " + deviation.run.gaps().getFirst());
            return;
        }
        if (differences.isEmpty() || faultMillis < 0) {
            evidence.unknowns.add("a deviation that did not follow repeatably " + fault.description() + ": "
                    + deviation.differences.getFirst().text() + " (fault " + fault + ")");
            return;
        }
        reported.addAll(deviation.subjects());
        List<String> details = new ArrayList<>(differences.subList(0, Math.min(differences.size(), SHOWN_DIFFERENCES)));
        if (details.size() < differences.size()) {
            details.add("and " + Listing.count(differences.size() - details.size(), "more difference"));
        }
        evidence.findings.add(new Finding(fault.toString(), deviation.summary + " " + fault.description(), details,
                writesAround(deviation.run, fault), fault));
    }

    private static List<String> writesAround(Run run, Fault fault) {
        Map<Boolean, List<ApiCall>> writes = run.calls().stream().filter(ApiCall::isWrite)
                .collect(Collectors.partitioningBy(call -> call.millis() <= run.faultMillis()));
        List<ApiCall> before = writes.getOrDefault(true, List.of());
        List<String> lines = new ArrayList<>(
                Evidence.lastOf(before.subList(Math.max(0, before.size() - WRITES_BEFORE_FAULT), before.size())));
        lines.add(String.format(Locale.ROOT, "%6.2fs [%s]", run.faultMillis() / 1000.0, fault));
        lines.addAll(Evidence.lastOf(writes.getOrDefault(false, List.of())));
        return lines;
    }

    private List<Reference> references() {
        return IntStream.range(0, clean.getFirst().steps().size())
                .mapToObj(step -> new Reference(clean.stream().map(run -> run.steps().get(step).state()).toList()))
                .toList();
    }

    private Optional<Deviation> deviation(Run run) {
        if (!run.exit().isEmpty()) {
            return Optional.of(new Deviation(run, "the operator does not recover",
                    List.of(new Reference.Difference("exit", run.exit()))));
        }
        List<Reference> references = references();
        for (int index = 1; index < run.steps().size(); index++) {
            Run.Step step = run.steps().get(index);
            List<Reference.Difference> differences = new ArrayList<>(references.get(index).differences(step.state()));
            if (!step.settled()) {
                differences.add(new Reference.Difference("writes", "the operator keeps writing"));
            }
            if (!differences.isEmpty()) {
                return Optional.of(new Deviation(run, "after " + step.title() + ", the state differs from a clean run",
                        differences));
            }
        }
        return Optional.empty();
    }
}
