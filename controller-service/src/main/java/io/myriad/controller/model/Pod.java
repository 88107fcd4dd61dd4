package io.myriad.controller.model;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.control.events.ObjectReference;
import io.myriad.model.taint.Toleration;

/**
 * The cached fields of a Pod.
 *
 * @param nodeName the node that it is bound to, or empty
 * @param targetNode {@code nodeName} or, while it is unscheduled, the single node that its affinity allows
 * @param phase its phase, such as {@code Running}
 * @param readySince when it became ready, or null if it is not ready
 * @param restarts the highest restart count of its containers
 * @param sidecarRestarts the highest restart count of its sidecars
 * @param deletionCost its {@code controller.kubernetes.io/pod-deletion-cost} annotation, or 0
 * @param addresses its pod IPs
 * @param network the spec fields that endpoints need
 * @param gracePeriodSeconds its deletion grace period, or 0 if there is none
 * @param disrupted whether it has the DisruptionTarget condition
 * @param evicted whether its kubelet evicted it
 * @param job the fields that the Job controller uses, or null if no Job tracks it
 * @param claims the PersistentVolumeClaims that its volumes use
 * @param devices its resource claims, or null if it has none
 * @param startup when it started, and the state of its Ready condition
 * @param containerNames the names of the containers of {@code quotaSpec}, followed by those of its init containers
 * @param quotaSpec the part of its spec that decides its quota usage and scopes; must not be modified
 */
public record Pod(ObjectMeta meta, String nodeName, String targetNode, String phase, @Nullable Instant readySince,
        int restarts,
        int sidecarRestarts, int deletionCost, List<String> addresses, Network network, List<Toleration> tolerations,
        long gracePeriodSeconds, boolean disrupted, boolean evicted, @Nullable JobPod job, List<ClaimUse> claims,
        @Nullable ClaimingPod devices, Startup startup, List<String> containerNames, JsonNode quotaSpec) {
    /**
     * The times of a pod's status, in seconds since the epoch, and 0 if they are not set.
     *
     * @param readyStatus the status of its Ready condition, or null if it has none
     */
    public record Startup(long startSeconds, @Nullable String readyStatus, long readyChangedSeconds) {}

    /** The fields of a pod's spec that the endpoint controllers use. */
    public record Network(String hostname, String subdomain, boolean hostNetwork, List<Port> ports) {}

    /** A named port of a container. */
    public record Port(String name, int number, String protocol) {}

    public boolean ready() {
        return readySince != null;
    }

    /** Whether the pod is in a terminal phase. */
    public boolean finished() {
        return phase.equals("Succeeded") || phase.equals("Failed");
    }

    /** Whether the pod counts as a replica: neither finished nor terminating. */
    public boolean active() {
        return !finished() && !meta.terminating();
    }

    /** Whether the pod has been ready for at least {@code minReadySeconds}. */
    public boolean available(int minReadySeconds, Instant now) {
        Instant since = readySince;
        return since != null && (minReadySeconds == 0 || !since.plusSeconds(minReadySeconds).isAfter(now));
    }

    /** Whether the pod has the Job tracking finalizer. */
    public boolean tracked() {
        JobPod counted = job;
        return counted != null && counted.tracked();
    }

    /** Returns a reference to this pod for events. */
    public ObjectReference reference() {
        return ObjectReference.of("v1", "Pod", meta.namespace(), meta.name(), meta.uid(), meta.resourceVersion());
    }
}
