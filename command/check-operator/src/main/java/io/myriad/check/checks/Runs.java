package io.myriad.check.checks;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.myriad.check.input.Samples;
import io.myriad.check.launch.Assumptions;
import io.myriad.check.launch.Check;
import io.myriad.check.launch.CheckRequest;
import io.myriad.check.launch.Unknown;
import io.myriad.check.model.ApiCall;
import io.myriad.check.model.Grant;
import io.myriad.check.model.Run;
import io.myriad.check.run.Plan;
import io.myriad.check.run.Runner;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.findings.Acceptance;

/** The runs that several checks share. Each is made when it is first needed. */
public final class Runs {
    final Samples samples;
    final CheckRequest.Limits limits;
    final Assumptions assumptions;
    final List<Acceptance> acceptances;
    final Runner runner;
    final Progress progress;
    /** Phrases for the summary, such as "12 crashes". */
    final List<String> tried = new ArrayList<>();
    private final List<Run> clean = new ArrayList<>();
    private final Set<Grant> used = new HashSet<>();
    private final Map<String, Unknown> denials = new TreeMap<>();
    private @Nullable Obstacles obstacles;

    private final Map<Check, Evidence> evidenceByCheck = new EnumMap<>(Check.class);
    private final Set<Grant> ownerGrants = new HashSet<>();
    private @Nullable Peak peak;
    private int count;

    /** The run in which the operator has used the most memory. */
    record Peak(Plan plan, Run run) {}

    public Runs(Runner runner, Samples samples, CheckRequest.Limits limits, Assumptions assumptions,
            List<Acceptance> acceptances, Progress progress) {
        this.acceptances = acceptances;
        this.assumptions = assumptions;
        this.runner = runner;
        this.samples = samples;
        this.limits = limits;
        this.progress = progress;
    }

    /** Returns the first run without faults, or its repetition. An exit during the deletion leaves the earlier steps valid. */
    Run clean(boolean repetition) throws IOException, InterruptedException {
        while (clean.size() < (repetition ? 2 : 1)) {
            clean.add(run(clean.isEmpty() ? "Creating, revising and deleting the samples" : "Repeating that",
                    plan(limits.quietPeriod(), clean.isEmpty() ? Goals::clean : Goals.besides(clean.getFirst())),
                    run -> run.applied().size() == samples.revisions().size()));
            exitOfRepetition().ifPresent(exit -> evidenceByCheck.values().forEach(each -> each.unknowns.add(exit)));
        }
        return clean.get(repetition ? 1 : 0);
    }

    private Optional<Unknown> exitOfRepetition() {
        return clean.size() < 2 || clean.getLast().exit().isEmpty() || !clean.getFirst().exit().isEmpty()
                ? Optional.empty()
                : Optional.of(Unknown.Kind.NO_RESULT.of("in the second run, " + clean.getLast().exit()));
    }

    /** Returns the first run, unless it has not finished. */
    Optional<Run> first() {
        return clean.stream().findFirst();
    }

    /** Returns a plan that creates, revises and deletes the samples. */
    Plan plan(Duration quietPeriod, Plan.Goal goal) {
        return Plan.of(samples.revisions(), Plan.Deletion.REVERSE, quietPeriod, goal);
    }

    /** Returns the obstacles of the first run. */
    Obstacles obstacles() throws IOException, InterruptedException {
        if (obstacles == null) {
            obstacles = Obstacles.of(clean(false), assumptions);
        }
        return obstacles;
    }

    /** Returns the evidence of a check, with the obstacles of a finished first run as its first unknowns. */
    Evidence evidence(Check check) throws IOException, InterruptedException {
        Evidence evidence = evidenceByCheck.get(check);
        if (evidence == null) {
            evidence = new Evidence(check, assumptions, acceptances);
            evidence.unknowns.addAll(clean.isEmpty() ? List.of() : obstacles().unknowns());
            exitOfRepetition().ifPresent(evidence.unknowns::add);
            evidenceByCheck.put(check, evidence);
        }
        return evidence;
    }

    /** Makes a run without faults, as a step of the progress display. An exit is an error, unless a permission is missing. */
    Run run(String title, Plan plan) throws IOException, InterruptedException {
        return run(title, plan, _ -> false);
    }

    private Run run(String title, Plan plan, Predicate<Run> mayExit) throws IOException, InterruptedException {
        return progress.step(title, _ -> {
            Run run = run(plan);
            if (!run.exit().isEmpty() && run.denied().isEmpty() && !mayExit.test(run)) {
                throw new UserError(run.exit());
            }
            return run;
        });
    }

    Run run(Plan plan) throws IOException, InterruptedException {
        Run run = runner.run(plan);
        count++;
        if (peak == null || run.peakBytes() > peak.run.peakBytes()) {
            peak = new Peak(plan, run);
        }
        // The operator need not have permissions in the namespace to which such a run moves the samples.
        if (plan.deletion() != Plan.Deletion.NAMESPACE) {
            run.calls().stream().filter(call -> !call.has(ApiCall.Trait.OTHER_USER)).flatMap(Grant::of)
                    .forEach(used::add);
            run.denied().forEach(call -> denials.computeIfAbsent(call.action(),
                    _ -> Unknown.Kind.FORBIDDEN.about(call.resource(), "denied only in a later run: " + call.request())
                            .with(Excerpts.ofRequests(run, List.of(), List.of(call)).with(plan.fault()))));
            ownerGrants.addAll(run.ownerGrants());
        }
        return run;
    }

    int count() {
        return count;
    }

    /** Call it after the first run. */
    Peak peak() {
        return Objects.requireNonNull(peak);
    }

    /** Returns the {@linkplain Run#ownerGrants permissions for owner references} that any run so far has lacked. */
    Set<Grant> ownerGrants() {
        return Set.copyOf(ownerGrants);
    }

    /** Returns the permissions that the requests of all runs so far have needed. */
    Set<Grant> used() {
        return Set.copyOf(used);
    }

    /** Returns an unknown for each action that any run so far was denied, but not the first. */
    List<Unknown> laterDenials() throws IOException, InterruptedException {
        Map<String, Unknown> later = new TreeMap<>(denials);
        clean(false).denied().forEach(call -> later.remove(call.action()));
        return List.copyOf(later.values());
    }
}
