package io.myriad.scheduler.core;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.model.taint.Toleration;
import io.myriad.scheduler.device.DeviceRequirements;
import io.myriad.scheduler.model.Node;
import io.myriad.scheduler.model.Resources;

/**
 * The filter plugins, in three groups that follow the default profile's order: those that depend on the node alone, on
 * the pods on the node, and on the pods in its topology domains. Results of the first are cached by structure epoch and
 * of the second by node version; the third reads counters each time.
 */
final class NodeFilter {
    private NodeFilter() {}

    /** Returns the rejection of the first failing filter, or null if the node is feasible. */
    static @Nullable Rejection reject(CycleState cycle, NodeState node, VolumeState volumes) {
        Rejection rejection = rejectNode(cycle.pods(), node);
        if (rejection == null) {
            rejection = rejectLoad(cycle.pods(), node);
        }
        if (rejection == null) {
            rejection = volumes.reject(cycle.volumes(), node);
        }
        if (rejection == null) {
            rejection = rejectDomains(cycle.pods(), node);
        }
        if (rejection == null) {
            rejection = rejectDevices(cycle.devices(), node);
        }
        return rejection != null || hasFeatures(cycle.pods(), node) ? rejection : Rejection.FEATURES;
    }

    /** Whether the node passes the filters that do not depend on other pods. */
    static boolean admits(PodClass pods, NodeState node) {
        return rejectNode(pods, node) == null && hasFeatures(pods, node);
    }

    private static boolean hasFeatures(PodClass pods, NodeState node) {
        return pods.features.isEmpty() || node.node != null && node.node.features().containsAll(pods.features);
    }

    /** Filters on the node's own properties: unschedulable, taints and node affinity. */
    static @Nullable Rejection rejectNode(PodClass pods, NodeState state) {
        if (state.plain && pods.acceptsPlainNodes) {
            return null;
        }
        Node node = state.node;
        if (node == null || node.unschedulable() && !pods.toleratesUnschedulable) {
            return Rejection.UNSCHEDULABLE;
        }
        if (!Toleration.allowsScheduling(pods.tolerations, node.taints())) {
            return Rejection.TAINT;
        }
        if (!pods.profile.nodes().isNone() && !pods.profile.nodes().matches(node.name(), node.labels())) {
            return Rejection.ENFORCED_AFFINITY;
        }
        return pods.nodes.matches(node.name(), node.labels()) ? null : Rejection.AFFINITY;
    }

    /** Filters on the pods that run on the node: host ports, resources and disk conflicts. */
    static @Nullable Rejection rejectLoad(PodClass pods, NodeState node) {
        if (!pods.hostPorts.isEmpty() && node.conflicts(pods.hostPorts)) {
            return Rejection.PORTS;
        }
        if (pods.needsRoom && !fits(pods, node)) {
            return Rejection.RESOURCES;
        }
        return pods.disks.isEmpty() || !node.usesOneOf(pods.disks) ? null : Rejection.DISK_CONFLICT;
    }

    private static boolean fits(PodClass pods, NodeState node) {
        if (node.podCount >= node.allowedPods) {
            return false;
        }
        if (pods.hasNoRequests) {
            return true;
        }
        Resources asked = pods.template.requests().resources();
        if (lacks(asked.milliCpu(), node.allocatableMilliCpu, node.usedMilliCpu)
                || lacks(asked.memoryBytes(), node.allocatableMemoryBytes, node.usedMemoryBytes)
                || lacks(asked.ephemeralStorageBytes(), node.allocatableEphemeralBytes, node.usedEphemeralBytes)) {
            return false;
        }
        for (int i = 0; i < pods.scalarNumbers.length; i++) {
            int number = pods.scalarNumbers[i];
            if (lacks(pods.scalarAmounts[i], node.allocatableScalar(number), node.usedScalar(number))
                    && !pods.isFromDevices(number, node)) {
                return false;
            }
        }
        return true;
    }

    private static boolean lacks(long asked, long allocatable, long used) {
        return asked > 0 && asked > allocatable - used;
    }

    /** Returns upstream's message for each insufficient resource of the node. */
    static List<String> missing(PodClass pods, NodeState node, ResourceNumbers names) {
        List<String> missing = new ArrayList<>(2);
        Resources asked = pods.template.requests().resources();
        if (node.podCount >= node.allowedPods) {
            missing.add("Too many pods");
        }
        if (lacks(asked.milliCpu(), node.allocatableMilliCpu, node.usedMilliCpu)) {
            missing.add("Insufficient cpu");
        }
        if (lacks(asked.memoryBytes(), node.allocatableMemoryBytes, node.usedMemoryBytes)) {
            missing.add("Insufficient memory");
        }
        if (lacks(asked.ephemeralStorageBytes(), node.allocatableEphemeralBytes, node.usedEphemeralBytes)) {
            missing.add("Insufficient ephemeral-storage");
        }
        for (int i = 0; i < pods.scalarNumbers.length; i++) {
            int number = pods.scalarNumbers[i];
            if (lacks(pods.scalarAmounts[i], node.allocatableScalar(number), node.usedScalar(number))
                    && !pods.isFromDevices(number, node)) {
                missing.add("Insufficient " + names.name(number));
            }
        }
        return missing;
    }

    /** Whether a request exceeds the node's allocatable amount, so that preemption cannot help. */
    static boolean exceeds(PodClass pods, NodeState node) {
        Resources asked = pods.template.requests().resources();
        if (asked.milliCpu() > node.allocatableMilliCpu || asked.memoryBytes() > node.allocatableMemoryBytes
                || asked.ephemeralStorageBytes() > node.allocatableEphemeralBytes) {
            return true;
        }
        for (int i = 0; i < pods.scalarNumbers.length; i++) {
            if (pods.scalarAmounts[i] > node.allocatableScalar(pods.scalarNumbers[i])
                    && !pods.isFromDevices(pods.scalarNumbers[i], node)) {
                return true;
            }
        }
        return false;
    }

    /** Filters on the devices that are available to the node. */
    static @Nullable Rejection rejectDevices(DeviceRequirements devices, NodeState node) {
        DeviceRequirements.Obstacle obstacle = devices == DeviceRequirements.NONE || node.node == null
                ? null
                : devices.reject(node.node);
        return switch (obstacle) {
            case null -> null;
            case LACK -> Rejection.DEVICES_LACKING;
            case INVALID_POOL -> Rejection.DEVICE_POOL_INVALID;
            case ELSEWHERE -> Rejection.DEVICES_ELSEWHERE;
            case LEFT_OVER -> Rejection.CLAIM_LEFT_OVER;
        };
    }

    /** Filters on the pods in the node's topology domains: topology spread and inter-pod affinity. */
    static @Nullable Rejection rejectDomains(PodClass pods, NodeState node) {
        for (int i = 0; i < pods.hardSpread.size(); i++) {
            PodClass.HardConstraint spread = pods.hardSpread.get(i);
            if (spread.pods().topology.domainOf(node.id) == Topology.NO_DOMAIN) {
                return Rejection.SPREAD_LABEL;
            }
            int min = spread.pods().domains() < spread.minDomains() ? 0 : spread.pods().min();
            if (spread.pods().inDomainOf(node.id) + spread.self() - min > spread.maxSkew()) {
                return Rejection.SPREAD;
            }
        }
        if (!pods.requiredAffinity.isEmpty() && !nearRequired(pods, node)) {
            return Rejection.POD_AFFINITY;
        }
        for (int i = 0; i < pods.requiredAntiAffinity.size(); i++) {
            if (pods.requiredAntiAffinity.get(i).inDomainOf(node.id) > 0) {
                return Rejection.POD_ANTI_AFFINITY;
            }
        }
        for (int i = 0; i < pods.existingAntiAffinity.size(); i++) {
            if (pods.existingAntiAffinity.get(i).inDomainOf(node.id) > 0) {
                return Rejection.EXISTING_ANTI_AFFINITY;
            }
        }
        return null;
    }

    /**
     * Whether the required pod affinity is satisfied. If no pod matches yet, a pod that matches its own terms may go to
     * any domain.
     */
    private static boolean nearRequired(PodClass pods, NodeState node) {
        boolean near = true;
        long anywhere = 0;
        for (int i = 0; i < pods.requiredAffinity.size(); i++) {
            DomainCounter counter = pods.requiredAffinity.get(i);
            if (counter.topology.domainOf(node.id) == Topology.NO_DOMAIN) {
                return false;
            }
            near &= counter.inDomainOf(node.id) > 0;
            anywhere += counter.total();
        }
        return near || anywhere == 0 && pods.matchesOwnAffinity;
    }
}
