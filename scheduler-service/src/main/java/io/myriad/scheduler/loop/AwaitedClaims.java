package io.myriad.scheduler.loop;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

import org.jspecify.annotations.Nullable;

import io.myriad.scheduler.model.Pod;

/**
 * Tracks assumed pods that wait for their claims before binding: for volumes to be provisioned or devices to become
 * ready.
 */
final class AwaitedClaims {
    private record Wait(Pod pod, List<String> claims, long sinceMillis, long deadlineMillis) {}

    private final Map<String, Wait> waits = new HashMap<>();
    private final PriorityQueue<Wait> byDeadline = new PriorityQueue<>(Comparator.comparingLong(Wait::deadlineMillis));
    private final Map<String, List<Pod>> byClaim = new HashMap<>();

    void begin(Pod pod, List<String> claims, long nowMillis, long longestMillis) {
        Wait wait = new Wait(pod, claims, nowMillis, nowMillis + longestMillis);
        waits.put(pod.uid(), wait);
        byDeadline.add(wait);
        for (String claim : claims) {
            byClaim.computeIfAbsent(pod.namespace() + "/" + claim, any -> new ArrayList<>(1)).add(pod);
        }
    }

    /** Returns when the pod started waiting, or -1 if it is not waiting. */
    long sinceMillis(String uid) {
        Wait wait = waits.get(uid);
        return wait == null ? -1 : wait.sinceMillis;
    }

    /** Returns the pods that wait for a claim. */
    List<Pod> of(String namespace, String claim) {
        return waits.isEmpty() ? List.of() : List.copyOf(byClaim.getOrDefault(namespace + "/" + claim, List.of()));
    }

    /** Ends a pod's wait. Returns whether it was waiting. */
    boolean end(String uid) {
        Wait wait = waits.remove(uid);
        if (wait == null) {
            return false;
        }
        byDeadline.remove(wait);
        for (String claim : wait.claims) {
            byClaim.computeIfPresent(wait.pod.namespace() + "/" + claim, (key, pods) -> {
                pods.remove(wait.pod);
                return pods.isEmpty() ? null : pods;
            });
        }
        return true;
    }

    /** Returns a pod whose deadline has passed, or null. */
    @Nullable
    Pod overdue(long nowMillis) {
        Wait first = byDeadline.peek();
        return first == null || first.deadlineMillis > nowMillis ? null : first.pod;
    }
}
