package io.myriad.whatif.verdict;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.Workload;
import io.myriad.whatif.change.Outcome;
import io.myriad.whatif.change.Targets;
import io.myriad.whatif.change.Upgrade;
import io.myriad.whatif.manifest.Breakage;
import io.myriad.whatif.manifest.ObjectChange;
import io.myriad.whatif.manifest.Trials;
import io.myriad.whatif.source.Source;

/**
 * Turns outcomes into findings. The verdict is safe only if nothing is wrong and no unknown bears on the change.
 *
 * @param schedulers the scheduler names that the copy serves
 */
public record Assessment(Policy policy, Set<String> schedulers) {
    static final String BUDGET = "PodDisruptionBudget";
    static final String COMPONENT = "ControlPlaneComponent";

    public Findings of(Outcome outcome) {
        Footprint own = Footprint.of(outcome);
        return of(outcome, own, own, List.of(), List.of());
    }

    /**
     * Judges the worst of several outcomes.
     *
     * @param change what all of them touch
     * @param further the unknowns of the others
     */
    public Findings of(Outcome outcome, Footprint change, List<Doubt> further, List<Findings.Rank> ranking) {
        return of(outcome, Footprint.of(outcome), change, further, ranking);
    }

    private Findings of(Outcome outcome, Footprint own, Footprint change, List<Doubt> further,
            List<Findings.Rank> ranking) {
        Source source = outcome.plan().source();
        Impact impact = new Impact(outcome.before(), outcome.after());
        Set<Workload> deleted = outcome.review().with(ObjectChange.Result.DELETED).map(ObjectChange::object)
                .collect(Collectors.toSet());
        List<Impact.Loss> losses = impact.losses().stream()
                .filter(loss -> !deleted.contains(Trials.origin(loss.workload())) && !deleted.contains(loss.workload()))
                .toList();
        List<Impact.Pods> unready = impact.unready(change.rolledOut());
        List<PendingGroup> pending = PendingGroup.of(outcome.after());
        List<Backends.Unserved> unserved = Backends.unserved(outcome);
        ControlPlane members = new ControlPlane(source.snapshot());
        List<ControlPlane.Loss> controlPlane = own.outages().stream().map(members::without)
                .filter(lost -> !lost.isEmpty()).findFirst().orElse(List.of());

        ManifestFindings manifests = new ManifestFindings(source, outcome.review());
        Map<Workload, String> places = manifests.places();
        List<Problem> problems = Stream.of(manifests.problems().stream(), controlPlane.stream().map(
                loss -> new Problem(Problem.State.NO_QUORUM, new Workload(COMPONENT, "", loss.component()), false)),
                unserved.stream().map(one -> new Problem(
                        one.isService() ? Problem.State.NO_ENDPOINTS : Problem.State.NO_BACKEND, one.object(),
                        one.preexisting())),
                ofWorkloads(outcome, losses, unready, pending).stream(),
                outcome.blockingBudgets().stream().map(budget -> new Problem(Problem.State.BLOCKED,
                        new Workload(BUDGET, budget.namespace(), budget.name()), false)))
                .flatMap(some -> some).distinct().sorted(Comparator.comparing(Problem::state))
                .map(problem -> new Problem(problem.state(), problem.object(), problem.preexisting(),
                        places.getOrDefault(problem.object(),
                                places.getOrDefault(Trials.origin(problem.object()), ""))))
                .toList();
        List<Doubt> doubts = Stream
                .of(UnreadObjects.of(source, change), UnsimulatedBehavior.of(source, change, schedulers),
                        UncertainSteps.of(outcome, own), manifests.doubts(), further)
                .flatMap(List::stream).toList();
        List<Problem> decisive = policy.decisive(problems, doubts);
        List<Unknown> unknowns = policy.unknowns(doubts);

        Set<Workload> degraded = losses.stream().map(Impact.Loss::workload).collect(Collectors.toSet());
        List<Workload> interrupted = own.interrupted().stream()
                .filter(one -> !degraded.contains(one) && !deleted.contains(one)).sorted()
                .toList();
        Targets targets = outcome.plan().targets();
        return new Findings(Policy.verdict(decisive, unknowns), decisive,
                policy.onlyNew() ? (int) problems.stream().filter(Problem::preexisting).count() : 0, unknowns,
                new Findings.Nodes(source.snapshot().nodes().size(), targets.lost().size(), targets.removed().size(),
                        targets.drained().size(), outcome.plan().newNodes().size(), targets.upgraded().size()),
                impact.displaced(), PendingGroup.total(PendingGroup.of(outcome.before())), losses, unready, pending,
                impact.notRecreated(), impact.standIns(), outcome.blockingBudgets(),
                impact.groups(outcome.activity().preempted().stream(), "pods of higher priority needed the room"),
                unserved, controlPlane, outcome.upgrade(), ranking,
                Allocation.compare(outcome.before(), outcome.after()), outcome.capacity(), outcome.review().changes(),
                outcome.review().breakages().stream().filter(one -> one.kind() != Breakage.Kind.SELECTS_NOTHING)
                        .toList(),
                interrupted, Warnings.of(outcome, own, interrupted, problems), source.report());
    }

    /** Returns the unknowns that concern only the course of one simulation. */
    public static List<Doubt> uncertainSteps(Outcome outcome) {
        return UncertainSteps.of(outcome, Footprint.of(outcome));
    }

    /** Returns the worst problem of each workload. */
    private static Collection<Problem> ofWorkloads(Outcome outcome, List<Impact.Loss> losses, List<Impact.Pods> unready,
            List<PendingGroup> pending) {
        Map<Workload, Problem> problems = new LinkedHashMap<>();
        losses.forEach(loss -> problems.put(loss.workload(),
                new Problem(loss.down() ? Problem.State.DOWN : Problem.State.DEGRADED, loss.workload(), false)));
        Upgrade.Result upgrade = outcome.upgrade();
        if (upgrade != null) {
            upgrade.waiting().forEach(pods -> problems.putIfAbsent(pods.workload(),
                    new Problem(Problem.State.PENDING, pods.workload(), false)));
        }
        Map<Workload, Long> before = Impact.unavailable(outcome.before());
        Map<Workload, Long> after = Impact.unavailable(outcome.after());
        BiConsumer<Problem.State, Workload> add = (state, workload) -> problems.putIfAbsent(workload,
                new Problem(state, workload, after.getOrDefault(workload, 0L) <= before.getOrDefault(workload, 0L)));
        pending.forEach(group -> add.accept(Problem.State.PENDING, group.workload()));
        unready.forEach(pods -> add.accept(Problem.State.DEGRADED, pods.workload()));
        return problems.values();
    }
}
