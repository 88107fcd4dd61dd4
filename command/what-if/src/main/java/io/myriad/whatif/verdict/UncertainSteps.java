package io.myriad.whatif.verdict;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.api.codec.ObjectView;
import io.myriad.control.informer.ObjectKey;
import io.myriad.whatif.change.BudgetInfo;
import io.myriad.whatif.change.Drain;
import io.myriad.whatif.change.Outcome;
import io.myriad.whatif.source.Source;
import io.myriad.whatif.source.StandIn;

/** Finds the steps of a simulation that may end differently in the real cluster. */
final class UncertainSteps {
    private UncertainSteps() {}

    static List<Doubt> of(Outcome outcome, Footprint change) {
        List<Doubt> doubts = new ArrayList<>();
        if (!outcome.unfinished().isEmpty()) {
            doubts.add(new Doubt(Unknown.Kind.UNSETTLED, outcome.unfinished(),
                    object -> !object.kind().equals(Assessment.COMPONENT)));
        }
        outcome.evictionErrors().forEach(error -> doubts.add(new Doubt(Unknown.Kind.UNSETTLED, error)));
        Set<Workload> touched = new HashSet<>(change.newPods().keySet());
        change.applied().forEach(object -> touched.add(Footprint.workload(object)));
        change.displaced().forEach(pod -> touched.add(outcome.before().workload(pod)));
        List<Workload> stalled = outcome.activity().stalled().stream().filter(object -> touched.contains(object)
                || (object.kind().equals("Node") && !outcome.before().nodes().containsKey(object.name()))).toList();
        Remark.about("a step that was due was not taken for", stalled.stream())
                .ifPresent(message -> doubts.add(new Doubt(Unknown.Kind.UNSETTLED, message, stalled::contains)));
        Source source = outcome.plan().source();
        Remark.about("a drain waits until a controller removes the finalizers of these terminating pods",
                outcome.before().pods().stream().filter(pod -> pod.terminating() && outcome.before().isOnReadyNode(pod)
                        && Footprint.isEvicted(pod, outcome.plan().targets())
                        && !source.view(pod).at("metadata").at("finalizers").isEmpty()).map(PodInfo::key))
                .ifPresent(message -> doubts.add(new Doubt(Unknown.Kind.CONTROLLERS, message)));
        Set<Workload> pending = PendingGroup.of(outcome.after()).stream().map(PendingGroup::workload)
                .collect(Collectors.toSet());
        Remark.about("these workloads share a ReadWriteOnce volume among pods, which can use it only if the"
                + " scheduler happens to put them on the node that has it attached",
                new SharedVolumes(outcome, change).workloads().filter(workload -> !pending.contains(workload)))
                .ifPresent(message -> doubts.add(new Doubt(Unknown.Kind.PLACEMENT, message)));
        outcome.blockingBudgets().forEach(budget -> ofBudget(outcome, budget, pending).ifPresent(doubts::add));
        Remark.about("the operators of these budgets move their pods or change the budgets during the drain",
                outcome.activity().liftedBudgets().stream().map(key -> "budget " + key))
                .ifPresent(remark -> doubts.add(new Doubt(Unknown.Kind.CONTROLLERS, remark)));
        return doubts;
    }

    /** An operator may lift its own budget, as when it moves the primary of a database from a cordoned node. */
    private static Optional<Doubt> ofBudget(Outcome outcome, Drain.BlockingBudget blocking, Set<Workload> pending) {
        ObjectView view = outcome.plan().source().view(Assessment.BUDGET + ".policy", blocking.namespace(),
                blocking.name());
        if (!view.isPresent()) {
            return Optional.empty();
        }
        BudgetInfo budget = BudgetInfo.of(new ObjectKey(blocking.namespace(), blocking.name()), view);
        List<PodInfo> pods = outcome.blockedPods().stream().filter(budget::covers).toList();
        Set<Workload> owners = pods.stream().map(PodInfo::owner).collect(Collectors.toSet());
        if (!Collections.disjoint(owners, pending) || !pods.stream().allMatch(StandIn::isNeeded)) {
            return Optional.empty();
        }
        Predicate<Workload> explains = new Workload(Assessment.BUDGET, blocking.namespace(), blocking.name())::equals;
        ObjectView spec = view.at("spec");
        boolean needsScale = spec.at("maxUnavailable").isPresent()
                || (spec.at("minAvailable").isPresent() && !spec.at("minAvailable").tree().isNumber());
        if (needsScale && pods.stream().anyMatch(pod -> pod.management() == PodInfo.Management.MISSING)) {
            return Optional.of(new Doubt(Unknown.Kind.ABSENT, "budget " + budget.key() + " depends on the replicas of "
                    + Remark.examples(owners.stream()) + ", which was not read", explains));
        }
        return BudgetInfo.isOfOperator(view)
                ? Optional.of(new Doubt(Unknown.Kind.CONTROLLERS, new Remark(
                        "this budget blocks the drain, unless its operator moves the pods or changes the budget",
                        List.of("budget " + budget.key())), explains))
                : Optional.empty();
    }
}
