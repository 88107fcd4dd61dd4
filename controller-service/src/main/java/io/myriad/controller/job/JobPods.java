package io.myriad.controller.job;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

import io.myriad.controller.model.JobPod;
import io.myriad.controller.model.Pod;

/** The pods of a Job, classified by state. */
final class JobPods {
    private final JobSpec spec;
    /** All pods, sorted by completion index if the Job is indexed. */
    private final List<Pod> all;
    private final List<Pod> active;
    /** The UIDs of pods that still have the tracking finalizer. */
    private final Set<String> tracked = new HashSet<>();

    /** @param released the UIDs of pods whose finalizer was removed, even if the cache does not show that yet */
    JobPods(JobSpec spec, List<Pod> pods, Set<String> released) {
        this.spec = spec;
        this.all = new ArrayList<>(pods);
        if (spec.indexed()) {
            all.sort(Comparator.comparingInt(JobPods::index));
        }
        this.active = all.stream().filter(Pod::active).toList();
        for (Pod pod : all) {
            if (pod.tracked() && !released.contains(pod.meta().uid())) {
                tracked.add(pod.meta().uid());
            }
        }
    }

    /** Returns a pod's completion index, or -1. */
    static int index(Pod pod) {
        JobPod counted = pod.job();
        return counted == null ? -1 : counted.index();
    }

    List<Pod> active() {
        return active;
    }

    int ready() {
        return (int) active.stream().filter(Pod::ready).count();
    }

    int terminating() {
        return (int) all.stream().filter(JobPods::terminating).count();
    }

    private static boolean terminating(Pod pod) {
        return pod.meta().terminating() && !pod.finished();
    }

    /** Returns the total container restarts of unfinished pods. */
    int restarts() {
        return all.stream().filter(pod -> !pod.finished()).map(Pod::job).filter(Objects::nonNull)
                .mapToInt(JobPod::restarts).sum();
    }

    static boolean succeeded(Pod pod) {
        return pod.phase().equals("Succeeded");
    }

    /**
     * Whether a pod counts as failed. A terminating pod does, unless the Job replaces pods only once they have
     * terminated.
     */
    boolean failed(Pod pod) {
        return pod.phase().equals("Failed") || !spec.awaitsTermination() && terminating(pod);
    }

    boolean isTracked(String uid) {
        return tracked.contains(uid);
    }

    /** Records that a pod's tracking finalizer was removed. */
    void released(Pod pod) {
        tracked.remove(pod.meta().uid());
    }

    /** Whether a pod counts for the Job. An indexed Job ignores pods without a valid index. */
    boolean countable(Pod pod) {
        return !spec.indexed() || index(pod) >= 0 && index(pod) < spec.indexes();
    }

    /** Returns the pods that still have the tracking finalizer. */
    List<Pod> tracked() {
        return all.stream().filter(pod -> tracked.contains(pod.meta().uid())).toList();
    }

    /** Returns the tracked, countable pods in the given state whose UIDs are not in {@code known}. */
    List<Pod> uncounted(Predicate<Pod> state, Set<String> known) {
        return tracked().stream()
                .filter(pod -> countable(pod) && !known.contains(pod.meta().uid()) && state.test(pod)).toList();
    }

    /** Returns the completion indexes of uncounted pods in the given state. */
    Indexes indexes(Predicate<Pod> state) {
        return Indexes.of(uncounted(state, Set.of()).stream().map(JobPods::index).toList());
    }

    /** Whether a pod's failure fails its index, by the pod failure policy or by {@code backoffLimitPerIndex}. */
    boolean failsIndex(Pod pod) {
        Integer limit = spec.indexBackoffLimit();
        JobPod counted = pod.job();
        if (limit == null || counted == null || !failed(pod)) {
            return false;
        }
        FailurePolicy.Verdict verdict = spec.failurePolicy().judge(pod);
        return verdict.failsIndex() || !verdict.ignored() && counted.failures() >= limit;
    }

    /** Returns the indexes that already have a pod and need no new one. */
    Indexes occupied() {
        return Indexes.of(all.stream()
                .filter(pod -> index(pod) >= 0 && (pod.active() || spec.awaitsTermination() && terminating(pod)))
                .map(JobPods::index).toList());
    }

    /**
     * Returns the last failed pod of each index that awaits a replacement. Its finalizer stays until then, since only
     * this pod records the index's failure count.
     */
    Map<Integer, Pod> awaitingReplacement(Indexes ended) {
        Map<Integer, Pod> last = new HashMap<>();
        if (spec.indexBackoffLimit() != null) {
            Indexes running = Indexes.of(active.stream().map(JobPods::index).filter(index -> index >= 0).toList());
            for (Pod pod : uncounted(this::failed, Set.of())) {
                if (!ended.contains(index(pod)) && !running.contains(index(pod))) {
                    last.merge(index(pod), pod, JobPods::later);
                }
            }
        }
        return last;
    }

    private static Pod later(Pod one, Pod other) {
        PodBackoff before = PodBackoff.ofIndex(one);
        PodBackoff after = PodBackoff.ofIndex(other);
        boolean later = before.failures() <= after.failures()
                && !PodBackoff.ended(other).isBefore(PodBackoff.ended(one));
        return later ? other : one;
    }
}
