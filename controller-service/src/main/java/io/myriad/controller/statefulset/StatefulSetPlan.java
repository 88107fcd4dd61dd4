package io.myriad.controller.statefulset;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

import io.myriad.controller.model.Pod;

/**
 * The next actions for a StatefulSet, executed in this order until one fails. With OrderedReady there is one action at
 * a time, and only if all preceding pods are available. Has no side effects.
 *
 * @param ended the failed or succeeded pods to delete
 * @param toRepair the pods whose identity labels or claim owners need repair
 * @param pending the pending pods, which may be waiting for missing claims
 * @param missing the ordinals of the pods to create
 * @param condemned the pods to delete for scaling down
 * @param outdated the pods to delete for the rolling update
 */
record StatefulSetPlan(List<Pod> ended, List<Pod> toRepair, List<Pod> pending, List<Integer> missing,
        List<Pod> condemned, List<Pod> outdated) {
    /** The label that names a pod's revision. */
    static final String REVISION = "controller-revision-hash";
    static final String POD_NAME = "statefulset.kubernetes.io/pod-name";
    /** Maximum number of pods created or deleted in one sync. */
    static final int BURST_MAX = 500;

    /** The state of pods' claims, as needed for planning. */
    interface ClaimStates {
        /** Whether the pod with this ordinal has a stale claim, which is about to be deleted with its previous pod. */
        boolean isStale(int ordinal);

        /** Whether the owner references of the pod's claims match the retention policy. */
        boolean fit(Pod pod);
    }

    /**
     * Compares the desired state with the existing pods.
     *
     * @param pods the pods that the StatefulSet owns
     * @param newest the name of the update revision
     */
    static StatefulSetPlan of(StatefulSetView set, Collection<Pod> pods, ClaimStates claims, String newest,
            Instant now) {
        return new Planner(set, pods, claims, newest, now).plan();
    }

    private static final class Planner {
        private final StatefulSetView set;
        private final ClaimStates claims;
        private final String newest;
        private final Instant now;
        /** The pods within the desired ordinal range, by ordinal. */
        private final TreeMap<Integer, Pod> replicas = new TreeMap<>();
        /** The condemned pods, outside the desired ordinal range, by ordinal. */
        private final TreeMap<Integer, Pod> surplus = new TreeMap<>();
        private final StatefulSetPlan plan = new StatefulSetPlan(new ArrayList<>(), new ArrayList<>(),
                new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());

        Planner(StatefulSetView set, Collection<Pod> pods, ClaimStates claims, String newest, Instant now) {
            this.set = set;
            this.claims = claims;
            this.newest = newest;
            this.now = now;
            for (Pod pod : pods) {
                int ordinal = set.ordinal(pod);
                if (ordinal >= 0) {
                    (set.wants(ordinal) ? replicas : surplus).put(ordinal, pod);
                }
            }
        }

        StatefulSetPlan plan() {
            for (int i = 0; i < set.replicas() && plan.missing.size() < BURST_MAX; i++) {
                if (!keep(set.start() + i) && set.ordered()) {
                    return plan;
                }
            }
            surplus.values().stream().filter(pod -> !claims.fit(pod)).forEach(plan.toRepair::add);
            if (set.ordered() && !surplus.isEmpty()) {
                shrink();
                return plan;
            }
            surplus.values().stream().filter(pod -> !pod.meta().terminating()).limit(BURST_MAX)
                    .forEach(plan.condemned::add);
            if (set.rolling()) {
                update();
            }
            return plan;
        }

        /** Plans the actions for one ordinal. Returns whether an OrderedReady set may proceed to the next. */
        private boolean keep(int ordinal) {
            Pod pod = replicas.get(ordinal);
            if (pod == null) {
                if (!claims.isStale(ordinal)) {
                    plan.missing.add(ordinal);
                }
                return false;
            }
            if (pod.finished()) {
                if (!pod.meta().terminating()) {
                    plan.ended.add(pod);
                }
                return false;
            }
            if (pod.phase().equals("Pending")) {
                plan.pending.add(pod);
            }
            if (set.ordered() && (pod.meta().terminating() || !healthy(pod))) {
                return false;
            }
            if (!pod.meta().name().equals(pod.meta().labels().get(POD_NAME)) || !claims.fit(pod)) {
                plan.toRepair.add(pod);
            }
            return true;
        }

        /** Deletes the highest condemned pod if it is healthy, or if it is the only unhealthy one. */
        private void shrink() {
            Pod last = surplus.lastEntry().getValue();
            boolean only = surplus.headMap(surplus.lastKey()).values().stream().allMatch(this::available);
            if (!last.meta().terminating() && (healthy(last) || only)) {
                plan.condemned.add(last);
            }
        }

        /** Deletes outdated pods from the highest ordinal down to the partition, within {@code maxUnavailable}. */
        private void update() {
            long available = replicas.values().stream().filter(this::available).count();
            List<Pod> outdated = replicas.tailMap(set.start() + set.partition(), true).descendingMap().values().stream()
                    .filter(pod -> !pod.meta().terminating() && !pod.finished()
                            && !newest.equals(pod.meta().labels().get(REVISION)))
                    .toList();
            // Deleting unavailable pods does not reduce availability.
            outdated.stream().filter(pod -> !available(pod)).forEach(plan.outdated::add);
            outdated.stream().filter(this::available)
                    .limit(Math.max(0, set.maxUnavailable() - (set.replicas() - available)))
                    .forEach(plan.outdated::add);
        }

        private boolean available(Pod pod) {
            return pod.available(set.minReadySeconds(), now) && !pod.meta().terminating();
        }

        private boolean healthy(Pod pod) {
            return pod.phase().equals("Running") && pod.available(set.minReadySeconds(), now);
        }
    }
}
