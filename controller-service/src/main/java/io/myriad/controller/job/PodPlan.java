package io.myriad.controller.job;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.myriad.controller.model.Pod;

/**
 * The pods that a running Job must create or delete.
 *
 * @param delete the pods to delete; if there are any, none are created
 * @param create the number of pods to create
 * @param indexes their completion indexes, if the Job is indexed
 * @param replaced the failed pods that they replace, by index, if {@code backoffLimitPerIndex} is set
 * @param waitMillis the requeue delay if a backoff holds back a replacement, otherwise 0
 */
record PodPlan(List<Pod> delete, int create, List<Integer> indexes, Map<Integer, Pod> replaced, long waitMillis) {
    /** Maximum number of pods created or deleted in one sync, so that large Jobs do not starve others. */
    static final int BURST_MAX = 500;

    static PodPlan of(JobSpec spec, JobPods pods, JobProgress tally, PodBackoff backoff, Instant now) {
        if (spec.suspended()) {
            return deleting(pods.active());
        }
        int active = pods.active().size();
        int wanted = wanted(spec, tally, active);
        List<Pod> surplus = surplus(spec, pods.active(), Math.max(0, active - wanted));
        if (!surplus.isEmpty()) {
            return deleting(surplus.subList(0, Math.min(surplus.size(), BURST_MAX)));
        }
        int missing = Math.min(wanted - active - (spec.awaitsTermination() ? pods.terminating() : 0), BURST_MAX);
        if (missing <= 0) {
            return deleting(List.of());
        }
        if (spec.indexBackoffLimit() != null) {
            return ofIndexes(spec, pods, tally, missing, now);
        }
        long wait = backoff.remainingMillis(now);
        if (wait > 0) {
            return new PodPlan(List.of(), 0, List.of(), Map.of(), wait);
        }
        List<Integer> indexes = spec.indexed() ? pending(spec, pods, tally, missing) : List.of();
        return new PodPlan(List.of(), spec.indexed() ? indexes.size() : missing, indexes, Map.of(), 0);
    }

    private static PodPlan deleting(List<Pod> pods) {
        return new PodPlan(pods, 0, List.of(), Map.of(), 0);
    }

    /**
     * Returns the desired number of active pods. Once a Job without {@code completions} has a success, its pods finish
     * and none is replaced.
     */
    private static int wanted(JobSpec spec, JobProgress tally, int active) {
        Integer completions = spec.completions();
        if (completions == null) {
            return tally.succeeded() > 0 ? active : spec.parallelism();
        }
        return Math.max(0, Math.min(completions - tally.succeeded(), spec.parallelism()));
    }

    private static List<Integer> pending(JobSpec spec, JobPods pods, JobProgress tally, int count) {
        return tally.endedIndexes().plus(pods.occupied()).missing(count, spec.indexes());
    }

    /** Plans pods with a separate backoff for each index. */
    private static PodPlan ofIndexes(JobSpec spec, JobPods pods, JobProgress tally, int missing, Instant now) {
        Map<Integer, Pod> replaced = pods.awaitingReplacement(tally.endedIndexes());
        List<Integer> ready = new ArrayList<>();
        long wait = Long.MAX_VALUE;
        for (int index : pending(spec, pods, tally, missing)) {
            Pod last = replaced.get(index);
            long remaining = last == null ? 0 : PodBackoff.ofIndex(last).remainingMillis(now);
            if (remaining == 0) {
                ready.add(index);
            } else {
                wait = Math.min(wait, remaining);
            }
        }
        return new PodPlan(List.of(), ready.size(), ready, replaced, wait == Long.MAX_VALUE ? 0 : wait);
    }

    /**
     * Returns at least {@code count} pods to delete. For an indexed Job these include all duplicates of an index and
     * all pods without a valid index.
     */
    private static List<Pod> surplus(JobSpec spec, List<Pod> active, int count) {
        List<Pod> ordered = active.stream().sorted(ORDER).toList();
        List<Pod> surplus = new ArrayList<>();
        List<Pod> rest = ordered;
        if (spec.indexed()) {
            Map<Integer, Pod> kept = new HashMap<>();
            for (Pod pod : ordered) {
                int index = JobPods.index(pod);
                Pod before = index < 0 || index >= spec.indexes() ? pod : kept.put(index, pod);
                if (before != null) {
                    surplus.add(before);
                }
            }
            rest = ordered.stream().filter(pod -> kept.get(JobPods.index(pod)) == pod).collect(Collectors.toList());
        }
        surplus.addAll(rest.subList(0, Math.min(rest.size(), Math.max(0, count - surplus.size()))));
        return surplus;
    }

    /** The deletion order: pods that have made the least progress come first. */
    private static final Comparator<Pod> ORDER = Comparator
            .<Pod>comparingInt(pod -> pod.nodeName().isEmpty() ? 0 : 1)
            .thenComparingInt(pod -> List.of("Pending", "Unknown", "Running").indexOf(pod.phase()))
            .thenComparingInt(pod -> pod.ready() ? 1 : 0)
            .thenComparing(pod -> readySince(pod), Comparator.reverseOrder())
            .thenComparing(Comparator.<Pod>comparingInt(Pod::restarts).reversed())
            .thenComparing(pod -> pod.meta().created(), Comparator.reverseOrder());

    private static Instant readySince(Pod pod) {
        @Nullable
        Instant since = pod.readySince();
        return since == null ? Instant.EPOCH : since;
    }
}
