package io.myriad.controller.daemonset;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.myriad.controller.model.Node;
import io.myriad.controller.model.Pod;

/**
 * The next pod changes for a DaemonSet. Missing pods are created and surplus ones deleted first; only when none are
 * left does the rolling update proceed. Has no side effects.
 *
 * @param create the nodes that need a pod
 * @param delete the pods to delete
 * @param ended the failed or succeeded pods among them, for which events are recorded
 */
record DaemonSetPlan(List<String> create, List<Pod> delete, List<Pod> ended) {
    /** Orders pods by which to keep: scheduled before unscheduled, then oldest first. */
    static final Comparator<Pod> OLDEST_FIRST = Comparator.<Pod, Boolean>comparing(pod -> pod.nodeName().isEmpty())
            .thenComparing(pod -> pod.meta().created()).thenComparing(pod -> pod.meta().name());

    /**
     * The input of planning: a DaemonSet, the nodes and its pods.
     *
     * @param hash the hash of its template
     * @param nodes at least the nodes that the DaemonSet selects or has pods for
     * @param pods its pods by target node
     */
    record Input(DaemonSetView set, Placement placement, String hash, Collection<Node> nodes,
            Map<String, List<Pod>> pods, Instant now) {
        boolean available(Pod pod) {
            return pod.available(set.minReadySeconds(), now);
        }
    }

    /** Groups pods by target node, ignoring finished pods that are being deleted. */
    static Map<String, List<Pod>> byNode(Collection<Pod> pods) {
        Map<String, List<Pod>> byNode = HashMap.newHashMap(pods.size());
        for (Pod pod : pods) {
            if (!pod.targetNode().isEmpty() && !(pod.finished() && pod.meta().terminating())) {
                byNode.computeIfAbsent(pod.targetNode(), any -> new ArrayList<>(1)).add(pod);
            }
        }
        return byNode;
    }

    /**
     * Plans the next step.
     *
     * @param mayReplaceFailed whether the backoff allows replacing the failed pod on a node now
     */
    static DaemonSetPlan of(Input situation, Predicate<String> mayReplaceFailed) {
        DaemonSetPlan plan = new DaemonSetPlan(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        Set<String> names = HashSet.newHashSet(situation.nodes.size());
        for (Node node : situation.nodes) {
            names.add(node.meta().name());
            plan.place(situation, node, mayReplaceFailed);
        }
        // Delete unscheduled pods whose target node is gone, since pod GC handles only scheduled ones.
        situation.pods.forEach((node, pods) -> {
            if (!names.contains(node)) {
                pods.stream().filter(pod -> pod.nodeName().isEmpty() && !pod.meta().terminating())
                        .forEach(plan.delete::add);
            }
        });
        if (plan.create.isEmpty() && plan.delete.isEmpty() && situation.set.rolling()) {
            plan.update(situation);
        }
        return plan;
    }

    // ---- missing and surplus pods

    private void place(Input situation, Node node, Predicate<String> mayReplaceFailed) {
        String name = node.meta().name();
        List<Pod> pods = situation.pods.getOrDefault(name, List.of());
        if (pods.isEmpty()) {
            if (situation.placement.shouldRun(node)) {
                create.add(name);
            }
            return;
        }
        boolean kept = situation.placement.shouldContinueRunning(node);
        if (kept && pods.size() == 1 && pods.getFirst().active()) {
            return; // the common case
        }
        List<Pod> staying = pods.stream().filter(pod -> !pod.meta().terminating()).toList();
        if (!kept) {
            delete.addAll(staying);
            return;
        }
        List<Pod> running = new ArrayList<>(staying.size());
        for (Pod pod : staying) {
            if (!pod.finished()) {
                running.add(pod);
            } else if (pod.phase().equals("Succeeded") || mayReplaceFailed.test(name)) {
                delete.add(pod);
                ended.add(pod);
            }
        }
        if (running.size() > 1) {
            running.sort(OLDEST_FIRST);
            if (situation.set.surges()) {
                keepTwo(situation, running);
            } else {
                delete.addAll(running.subList(1, running.size()));
            }
        } else if (running.isEmpty() && situation.set.surges() && situation.placement.shouldRun(node)) {
            create.add(name);
        }
    }

    /**
     * Keeps at most one old and one new pod during a surge. The old one is deleted once the new one is available, or if
     * it is not ready itself.
     */
    private void keepTwo(Input situation, List<Pod> running) {
        Pod fresh = null;
        Pod old = null;
        for (Pod pod : running) {
            boolean isFresh = situation.hash.equals(pod.meta().labels().get(DaemonPods.HASH));
            if (isFresh && fresh == null) {
                fresh = pod;
            } else if (!isFresh && old == null) {
                old = pod;
            } else {
                delete.add(pod);
            }
        }
        if (fresh != null && old != null && (!old.ready() || situation.available(fresh))) {
            delete.add(old);
        }
    }

    // ---- outdated pods

    /**
     * A node's non-terminating pods: at most one up-to-date and one outdated. {@code crowded} is set if there are more.
     */
    private record Pair(@Nullable Pod fresh, @Nullable Pod old, boolean crowded) {
        static Pair of(Input situation, List<Pod> pods) {
            Pod fresh = null;
            Pod old = null;
            for (Pod pod : pods) {
                if (pod.meta().terminating()) {
                    continue;
                }
                if (situation.set.isUpdated(pod, situation.hash)) {
                    if (fresh != null) {
                        return new Pair(null, null, true);
                    }
                    fresh = pod;
                } else {
                    if (old != null) {
                        return new Pair(null, null, true);
                    }
                    old = pod;
                }
            }
            return new Pair(fresh, old, false);
        }
    }

    private void update(Input situation) {
        Map<String, Node> nodes = HashMap.newHashMap(situation.nodes.size());
        Map<String, List<Pod>> pods = new HashMap<>(situation.pods);
        int wanted = 0;
        for (Node node : situation.nodes) {
            nodes.put(node.meta().name(), node);
            if (situation.placement.shouldRun(node)) {
                wanted++;
                pods.putIfAbsent(node.meta().name(), List.of());
            }
        }
        if (situation.set.maxSurge(wanted) > 0) {
            surge(situation, nodes, pods, wanted);
        } else {
            replace(situation, pods, situation.set.maxUnavailable(wanted));
        }
    }

    /** Deletes outdated pods within {@code maxUnavailable}. The next sync creates their replacements. */
    private void replace(Input situation, Map<String, List<Pod>> pods, int maxUnavailable) {
        int unavailable = 0;
        List<Pod> candidates = new ArrayList<>();
        for (List<Pod> onNode : pods.values()) {
            Pair pair = Pair.of(situation, onNode);
            Pod fresh = pair.fresh;
            Pod old = pair.old;
            if (old == null || fresh != null) {
                unavailable += old == null && fresh != null && situation.available(fresh) ? 0 : 1;
            } else if (situation.available(old)) {
                candidates.add(old);
            } else {
                unavailable++;
                delete.add(old);
            }
        }
        delete.addAll(candidates.subList(0, Math.clamp(maxUnavailable - unavailable, 0, candidates.size())));
    }

    /**
     * Creates new pods next to outdated ones within {@code maxSurge}. An outdated pod is deleted once its replacement
     * is available.
     */
    private void surge(Input situation, Map<String, Node> nodes, Map<String, List<Pod>> pods, int wanted) {
        int surging = 0;
        int available = 0;
        List<String> candidates = new ArrayList<>();
        List<Pod> unwanted = new ArrayList<>();
        for (Map.Entry<String, List<Pod>> onNode : pods.entrySet()) {
            Pair pair = Pair.of(situation, onNode.getValue());
            Pod old = pair.old;
            Pod counted = old != null ? old : pair.fresh;
            available += counted != null && situation.available(counted) ? 1 : 0;
            if (pair.crowded) {
                surging++;
            } else if (old != null && pair.fresh != null) {
                if (situation.available(pair.fresh)) {
                    delete.add(old);
                } else {
                    surging++;
                }
            } else if (old != null) {
                Node node = nodes.get(onNode.getKey());
                boolean stays = node != null && situation.placement.shouldRun(node);
                if (situation.available(old)) {
                    if (stays) {
                        candidates.add(onNode.getKey());
                    } else {
                        unwanted.add(old);
                    }
                } else if (stays) {
                    create.add(onNode.getKey());
                } else {
                    delete.add(old);
                }
            }
        }
        // Misscheduled pods are deleted only while the desired number stays available.
        delete.addAll(unwanted.subList(0, Math.clamp(available - wanted, 0, unwanted.size())));
        int room = situation.set.maxSurge(wanted) - surging;
        create.addAll(candidates.subList(0, Math.clamp(room, 0, candidates.size())));
    }
}
