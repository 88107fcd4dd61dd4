package io.myriad.scheduler.core;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.myriad.scheduler.model.DisruptionBudget;
import io.myriad.scheduler.model.DisruptionBudgets;
import io.myriad.scheduler.model.Pod;

/**
 * Preemption: finds a node where a pod fits after lower-priority pods are evicted.
 *
 * <p>On each candidate node all lower-priority pods are removed. If the pod then fits, they are reprieved one by one as
 * long as it still fits, starting with those protected by a PodDisruptionBudget and the most important. The rest are
 * the victims, as upstream selects them. The dry run modifies the real cluster state and restores it afterwards, so
 * that all filters apply.
 */
public final class Preemptor {
    private static final String NO_VICTIMS = "No preemption victims found for incoming pod";
    private static final String NOT_HELPFUL = "Preemption is not helpful for scheduling";
    private static final String NO_CANDIDATE = "no candidate node for preemption";
    private static final Comparator<Pod> BY_IMPORTANCE = Comparator.<Pod>comparingInt(pod -> -pod.priority())
            .thenComparingLong(Preemptor::startOrLast);

    /**
     * The result of preemption.
     *
     * @param node the node to nominate; empty if there is none; null if preemption was not attempted, which keeps an
     *         existing nomination
     * @param victims the pods to preempt, including those already terminating
     * @param message the message for the pod's condition
     */
    public record Outcome(@Nullable String node, List<Pod> victims, String message) {
        public Outcome {
            victims = List.copyOf(victims);
        }

        static Outcome notEligible(String why) {
            return new Outcome(null, List.of(), "not eligible due to " + why);
        }
    }

    record Candidate(NodeState node, List<Pod> victims, int violations) {}

    private final ClusterState cluster;
    private final SchedulingAlgorithm placer;
    private final Profile.@Nullable Preemption preemption;
    private final Extenders extenders;
    private final RandomGenerator random;

    /** Creates an instance for the default profile. */
    public Preemptor(ClusterState cluster, SchedulingAlgorithm placer, RandomGenerator random) {
        this(cluster, placer, Profile.standard("default-scheduler"), Extenders.NONE, random);
    }

    public Preemptor(ClusterState cluster, SchedulingAlgorithm placer, Profile profile, Extenders extenders,
            RandomGenerator random) {
        this.cluster = cluster;
        this.placer = placer;
        this.preemption = profile.preemption();
        this.extenders = extenders;
        this.random = random;
    }

    /**
     * Selects a node and victims for an unschedulable pod.
     *
     * @param pod the pod that just failed scheduling
     * @param diagnosis why it failed
     * @param budgets all PodDisruptionBudgets
     */
    public Outcome find(Pod pod, Diagnosis diagnosis, DisruptionBudgets budgets) {
        Pod.Pending pending = pod.pending();
        if (preemption == null || diagnosis.isFinal()) {
            return new Outcome(null, List.of(), "");
        }
        if (pending == null || !pending.preempts()) {
            return Outcome.notEligible("preemptionPolicy=Never.");
        }
        if (!pending.nominatedNode().isEmpty() && roomIsBeingMade(pod, pending.nominatedNode())) {
            return Outcome.notEligible("a terminating pod on the nominated node.");
        }
        Map<String, Integer> reasons = new HashMap<>();
        List<Candidate> candidates = candidates(pod, diagnosis.preemptionCandidates(), budgets, reasons);
        if (candidates.isEmpty()) {
            if (diagnosis.preemptionCandidates().size() < cluster.nodes()) {
                reasons.merge(NOT_HELPFUL, cluster.nodes() - diagnosis.preemptionCandidates().size(), Integer::sum);
            }
            return new Outcome("", List.of(), Diagnosis.histogram(cluster.nodes(), "", reasons));
        }
        if (extenders != Extenders.NONE) {
            candidates = asExtendersSay(pod, candidates);
            if (candidates.isEmpty()) {
                return new Outcome(null, List.of(), NO_CANDIDATE);
            }
        }
        Candidate best = candidates.getFirst();
        for (Candidate other : candidates) {
            if (BETTER.compare(other, best) < 0) {
                best = other;
            }
        }
        return new Outcome(best.node.name, best.victims, "found a potential placement for pod on node " + best.node.name
                + ", preempting " + best.victims.size() + " victims");
    }

    private List<Candidate> asExtendersSay(Pod pod, List<Candidate> candidates) {
        Map<String, Extenders.Victims> victims = new LinkedHashMap<>();
        candidates.forEach(candidate -> victims.put(candidate.node.name,
                new Extenders.Victims(candidate.victims, candidate.violations)));
        List<Candidate> left = new ArrayList<>();
        extenders.preempt(pod, victims).forEach((name, chosen) -> {
            NodeState node = cluster.state(name);
            if (node != null) {
                left.add(new Candidate(node, chosen.pods(), chosen.violations()));
            }
        });
        return left;
    }

    private boolean roomIsBeingMade(Pod pod, String nominated) {
        NodeState node = cluster.state(nominated);
        if (node == null || node.node == null) {
            return false;
        }
        Rejection rejection = placer.reject(placer.cycle(pod), node);
        if (rejection != null && rejection.unresolvable) {
            return false;
        }
        return node.pods.stream().anyMatch(other -> other.priority() < pod.priority() && other.terminating()
                && other.preempted());
    }

    List<Candidate> candidates(Pod pod, List<String> nodes, DisruptionBudgets budgets,
            Map<String, Integer> reasons) {
        List<Candidate> candidates = new ArrayList<>();
        if (preemption == null || nodes.isEmpty()) {
            return candidates;
        }
        int wanted = Math.clamp((long) nodes.size() * preemption.minPercent() / 100,
                Math.min(preemption.minNodes(), nodes.size()), nodes.size());
        int offset = random.nextInt(nodes.size());
        boolean harmless = false;
        for (int i = 0; i < nodes.size() && !(harmless && candidates.size() >= wanted); i++) {
            NodeState node = cluster.state(nodes.get((offset + i) % nodes.size()));
            Candidate candidate = node == null ? null : trial(pod, node, budgets, reasons);
            if (candidate != null) {
                candidates.add(candidate);
                harmless |= candidate.violations == 0;
            }
        }
        return candidates;
    }

    private @Nullable Candidate trial(Pod pod, NodeState node,
            DisruptionBudgets budgets, Map<String, Integer> reasons) {
        List<Pod> lower = new ArrayList<>();
        for (Pod other : node.pods) {
            if (other.priority() < pod.priority()) {
                lower.add(other);
            }
        }
        if (lower.isEmpty()) {
            reasons.merge(NO_VICTIMS, 1, Integer::sum);
            return null;
        }
        lower.sort(BY_IMPORTANCE);
        CycleState cycle = placer.cycle(pod);
        lower.forEach(cluster::removePod);
        cycle.pods().refresh();
        Rejection rejection = placer.reject(cycle, node);
        if (rejection != null) {
            placer.statusMessages(cycle, node, rejection).forEach(words -> reasons.merge(words, 1, Integer::sum));
            lower.forEach(cluster::addPod);
            cycle.pods().refresh();
            return null;
        }
        List<Pod> violating = new ArrayList<>();
        List<Pod> harmless = new ArrayList<>();
        sort(lower, budgets, violating, harmless);
        List<Pod> victims = new ArrayList<>();
        int violations = reprieve(cycle, node, violating, victims);
        reprieve(cycle, node, harmless, victims);
        victims.sort(BY_IMPORTANCE);
        victims.forEach(cluster::addPod);
        cycle.pods().refresh();
        return victims.isEmpty() ? null : new Candidate(node, victims, violations);
    }

    /**
     * Adds back the removed pods with which the preemptor still fits. Returns the number of those that remain victims.
     */
    private int reprieve(CycleState cycle, NodeState node, List<Pod> displaced, List<Pod> victims) {
        int staying = 0;
        for (Pod other : displaced) {
            cluster.addPod(other);
            cycle.pods().refresh();
            if (placer.reject(cycle, node) == null) {
                staying++;
            } else {
                cluster.removePod(other);
                cycle.pods().refresh();
                victims.add(other);
            }
        }
        return displaced.size() - staying;
    }

    /**
     * Partitions pods by whether evicting them would violate a PodDisruptionBudget. Budgets are charged in order of pod
     * importance.
     */
    private static void sort(List<Pod> pods, DisruptionBudgets budgets, List<Pod> violating,
            List<Pod> harmless) {
        Map<DisruptionBudget, Integer> left = new IdentityHashMap<>();
        for (Pod pod : pods) {
            boolean violates = false;
            if (!pod.template().labels().isEmpty()) {
                for (DisruptionBudget budget : budgets.covering(pod)) {
                    violates |= left.merge(budget, budget.allowed() - 1, (before, first) -> before - 1) < 0;
                }
            }
            (violates ? violating : harmless).add(pod);
        }
    }

    /**
     * Prefers the fewest budget violations, then the lowest victim priorities, the fewest victims, and the latest start
     * time.
     */
    static final Comparator<Candidate> BETTER = Comparator.<Candidate>comparingInt(Candidate::violations)
            .thenComparingInt(candidate -> candidate.victims.getFirst().priority())
            .thenComparingLong(candidate -> candidate.victims.stream()
                    .mapToLong(pod -> pod.priority() + (1L << 31)).sum())
            .thenComparingInt(candidate -> candidate.victims.size())
            .thenComparing(Preemptor::earliestStart, Comparator.reverseOrder());

    /** Returns the earliest start time among the highest-priority victims. */
    private static long earliestStart(Candidate candidate) {
        int highest = candidate.victims.getFirst().priority();
        return candidate.victims.stream().filter(pod -> pod.priority() == highest)
                .mapToLong(Preemptor::startOrLast).min().orElse(Long.MAX_VALUE);
    }

    /** Returns a pod's start time. A pod that has not started counts as the most recent. */
    private static long startOrLast(Pod pod) {
        return pod.startMillis() == 0 ? Long.MAX_VALUE : pod.startMillis();
    }
}
