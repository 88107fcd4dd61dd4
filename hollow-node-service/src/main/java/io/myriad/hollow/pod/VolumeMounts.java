package io.myriad.hollow.pod;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.myriad.hollow.model.ObjectName;
import io.myriad.hollow.model.Reference;
import io.myriad.hollow.time.TimingWheel;

/**
 * Tracks which pods mount which claims across all nodes of this process. Keeps an exclusive volume on one node at a
 * time, as the attach/detach controller does for attachable volumes. Confined to the {@code NodeLoop} thread.
 *
 * <p>After a restart any node may have a running pod with the volume, so exclusive volumes are not mounted until every
 * node has listed its pods.
 */
final class VolumeMounts {
    /** If no node completes its initial pod list for this long, mounts stop waiting for the remaining nodes. */
    static final long LISTING_PAUSE_MAX_MILLIS = 30_000;

    /**
     * The result of an attempt to mount a pod's claims.
     *
     * @param conflict the event message if a volume is attached to another node, otherwise empty
     */
    record Result(boolean mounted, String conflict) {
        static final Result MOUNTED = new Result(true, "");
        static final Result UNDECIDED = new Result(false, "");
    }

    private record Waiter(ObjectName claim, Runnable retry) {}

    private final Map<PodWorker, Waiter> waiters = new LinkedHashMap<>();
    private final Map<ObjectName, Set<PodWorker>> podsByClaim = new HashMap<>();
    private final Map<PodWorker, List<ObjectName>> claimsByPod = new HashMap<>();
    private final ReferencedObjects objects;
    private final TimingWheel wheel;
    private final BitSet unlistedNodes = new BitSet();
    private long lastListedMillis;

    VolumeMounts(ReferencedObjects objects, TimingWheel wheel) {
        this.objects = objects;
        this.wheel = wheel;
    }

    /** Makes exclusive mounts wait for the pods of the first nodes, which existed when the process started. */
    void awaitPods(int nodes) {
        unlistedNodes.set(0, nodes);
    }

    /** Records that the node's initial pod list is complete. */
    void podsListed(int node) {
        if (unlistedNodes.get(node)) {
            unlistedNodes.clear(node);
            lastListedMillis = wheel.millis();
        }
    }

    /**
     * Mounts all claims of a pod or none, so that two pods cannot deadlock. The claims must already be cached.
     *
     * @param retry runs when the other node releases the volume, so that a waiting pod gets it before a new one
     */
    Result mount(PodWorker pod, Runnable retry) {
        if (pod.pod().spec().references().isEmpty() || claimsByPod.containsKey(pod)) {
            return Result.MOUNTED;
        }
        waiters.remove(pod);
        for (ObjectName claim : claims(pod)) {
            String volume = objects.exclusiveVolume(claim);
            if (volume != null && volume.isEmpty()) {
                continue;
            }
            Set<PodWorker> users = podsByClaim.getOrDefault(claim, Set.of());
            if (users.isEmpty()) {
                if (isListing()) {
                    return Result.UNDECIDED;
                }
            } else if (users.stream().noneMatch(user -> user.node().index == pod.node().index)) {
                waiters.put(pod, new Waiter(claim, retry));
                return volume == null ? Result.UNDECIDED : conflict(volume, users);
            }
        }
        adopt(pod);
        return Result.MOUNTED;
    }

    private boolean isListing() {
        return !unlistedNodes.isEmpty() && wheel.millis() - lastListedMillis < LISTING_PAUSE_MAX_MILLIS;
    }

    private static Result conflict(String volume, Set<PodWorker> users) {
        return new Result(false, "Waiting for detach for volume \"" + volume + "\" Volume is already used by pod(s) "
                + users.stream().map(user -> user.pod().name()).sorted().collect(Collectors.joining(", ")));
    }

    /** Records a pod's claims as mounted without checking for conflicts. */
    void adopt(PodWorker pod) {
        List<ObjectName> claims = claims(pod);
        if (!claims.isEmpty() && claimsByPod.putIfAbsent(pod, claims) == null) {
            claims.forEach(claim -> podsByClaim.computeIfAbsent(claim, added -> new HashSet<>(2)).add(pod));
        }
    }

    /** Releases the claims of a terminated or deleted pod. */
    void unmount(PodWorker pod) {
        waiters.remove(pod);
        List<ObjectName> claims = claimsByPod.remove(pod);
        if (claims == null) {
            return;
        }
        for (ObjectName claim : claims) {
            Set<PodWorker> users = podsByClaim.get(claim);
            if (users != null && users.remove(pod) && users.isEmpty()) {
                podsByClaim.remove(claim);
                waiters.values().stream().filter(waiter -> waiter.claim.equals(claim)).map(Waiter::retry).toList()
                        .forEach(Runnable::run);
            }
        }
    }

    private static List<ObjectName> claims(PodWorker pod) {
        List<Reference> references = pod.pod().spec().references();
        return references.isEmpty()
                ? List.of()
                : references.stream().map(reference -> reference.forPod(pod.pod().name()).object())
                        .filter(object -> object.kind() == ObjectName.Kind.CLAIM)
                        .toList();
    }
}
