package io.myriad.scheduler.loop;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.scheduler.device.DeviceClaim;
import io.myriad.scheduler.device.DeviceGrant;
import io.myriad.scheduler.device.DeviceRequirements;
import io.myriad.scheduler.device.DeviceState;
import io.myriad.scheduler.model.DeviceUse;
import io.myriad.scheduler.model.Node;
import io.myriad.scheduler.model.Pod;

/**
 * The additional scheduling steps of pods with ResourceClaims:
 *
 * <pre>
 *   gated --claims exist--> queue --node selected--> reserved --claims updated--> preparing --devices ready--> bound
 * </pre>
 */
final class DeviceBinding {
    private final DeviceState state;
    private final PodWriter writer;
    private final LoopListener listener;
    /** The pods that wait for a claim to be created, by claim. */
    private final Map<String, Map<String, Pod>> gated = new HashMap<>();
    /** The pending claim updates of assumed pods, by pod UID. */
    private final Map<String, List<DeviceGrant>> reserved = new HashMap<>();
    private final AwaitedClaims preparing = new AwaitedClaims();

    DeviceBinding(DeviceState state, PodWriter writer, LoopListener listener) {
        this.state = state;
        this.writer = writer;
        this.listener = listener;
    }

    /** Returns the pod for the queue, marked as gated if any of its claims does not exist. */
    Pod gated(Pod pod) {
        Pod.Pending pending = pod.pending();
        if (pending == null || pod.template().devices().isEmpty()) {
            return pod;
        }
        forget(pod);
        if (state.missing(pod).isEmpty()) {
            return pod;
        }
        for (DeviceUse use : pod.template().devices()) {
            if (use.claim() != null) { // without a name yet, the pod's status update signals the claim's creation
                gated.computeIfAbsent(pod.namespace() + "/" + use.claim(), any -> new HashMap<>()).put(pod.uid(), pod);
            }
        }
        return pod.with(new Pod.Pending(pending.schedulerName(), true, pending.nominatedNode(), pending.preempts(),
                pending.condition(), pending.generation(), pending.resourceVersion()));
    }

    /** Stops tracking a pod that waited for its claims to be created. */
    void forget(Pod pod) {
        for (DeviceUse use : pod.template().devices()) {
            gated.computeIfPresent(pod.namespace() + "/" + use.claim(), (claim, pods) -> {
                pods.remove(pod.uid());
                return pods.isEmpty() ? null : pods;
            });
        }
    }

    /** Removes and returns the pods that were gated on a claim. {@link #gated} must check them again. */
    List<Pod> waitingFor(String namespace, String claim) {
        Map<String, Pod> pods = gated.remove(namespace + "/" + claim);
        return pods == null ? List.of() : new ArrayList<>(pods.values());
    }

    /** Reserves the devices of a pod that is assumed on a node. */
    void reserve(Pod pod, DeviceRequirements needs, Node node) {
        if (needs != DeviceRequirements.NONE) {
            reserved.put(pod.uid(), state.reserve(pod, needs, node));
        }
    }

    /** Binds a pod, after updating its claims if it has any. */
    void bind(Pod pod) {
        List<DeviceGrant> grants = reserved.remove(pod.uid());
        if (grants == null) {
            writer.bind(pod);
        } else {
            writer.reserve(pod, grants);
        }
    }

    /** Starts waiting for the binding conditions of a pod's devices, unless it already waits. */
    void await(Pod pod, long nowMillis, long longestMillis) {
        if (!isPreparing(pod.uid())) {
            writer.event(pod, false, "BindingConditionsPending", "Scheduling",
                    "waiting for binding conditions for device on node " + pod.node());
            preparing.begin(pod, state.claimsWithExtended(pod).stream().map(DeviceClaim::name).toList(),
                    nowMillis, longestMillis);
        }
    }

    /**
     * Ends a pod's wait for binding conditions, if any, and records it in metrics.
     *
     * @param status {@code success}, {@code failure} or {@code timeout}
     */
    void prepared(Pod pod, String status, long nowMillis) {
        long since = preparing.sinceMillis(pod.uid());
        if (since >= 0) {
            preparing.end(pod.uid());
            String profile = pod.pending() == null ? "" : pod.pending().schedulerName();
            state.preparedBy(pod).forEach(driver -> listener.prepared(profile, driver, status, nowMillis - since));
        }
    }

    boolean isPreparing(String uid) {
        return preparing.sinceMillis(uid) >= 0;
    }

    /** Returns the pods that wait for the binding conditions of a claim's devices. */
    List<Pod> preparingWith(String namespace, String claim) {
        return preparing.of(namespace, claim);
    }

    /** Returns a pod whose binding conditions have timed out, or null. */
    @Nullable
    Pod overdue(long nowMillis) {
        return preparing.overdue(nowMillis);
    }

    /** Unreserves the claims of a pod that will not be bound. Returns whether devices may have been freed. */
    boolean release(Pod pod) {
        if (pod.template().devices().isEmpty() && pod.template().extended().isEmpty()) {
            return false;
        }
        reserved.remove(pod.uid());
        preparing.end(pod.uid());
        for (DeviceClaim claim : state.release(pod)) {
            writer.unreserve(pod, claim);
        }
        return true;
    }

}
