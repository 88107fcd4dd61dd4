package io.myriad.scheduler.queue;

import org.jspecify.annotations.Nullable;

import io.myriad.scheduler.model.Node;
import io.myriad.scheduler.model.Pod;

/** A cluster event that may make an unschedulable pod schedulable. */
public sealed interface ClusterEvent {
    /**
     * A node was added or updated.
     *
     * @param before its previous state, or null if it was added
     */
    record NodeChanged(@Nullable Node before, Node now) implements ClusterEvent {}

    /** A node was deleted, which may remove the minimum domain of a topology spread constraint. */
    record NodeRemoved(Node last) implements ClusterEvent {}

    /** A pod was assigned to a node. */
    record PodPlaced(Pod pod) implements ClusterEvent {}

    /** An assigned pod was removed from its node. */
    record PodRemoved(Pod pod) implements ClusterEvent {}

    /** The labels or requirements of an assigned pod changed. */
    record PodChanged(Pod before, Pod now) implements ClusterEvent {}

    /** A PersistentVolumeClaim was added or updated. */
    record ClaimChanged(String namespace, String name, boolean added) implements ClusterEvent {}

    /** A PersistentVolume of this storage class became available for binding. */
    record VolumeFreed(String className) implements ClusterEvent {}

    /** A StorageClass was added or updated. */
    record StorageClassChanged(boolean added) implements ClusterEvent {}

    /**
     * A CSINode, CSIDriver, VolumeAttachment or CSIStorageCapacity changed.
     *
     * @param name upstream's event label, such as {@code CSINodeAdd}
     */
    record StorageReported(String name) implements ClusterEvent {}

    /**
     * A ResourceClaim was added, or its status changed.
     *
     * @param freed whether it was deallocated, which frees devices for other claims
     */
    record DeviceClaimChanged(String namespace, String name, boolean added, boolean freed) implements ClusterEvent {}

    /**
     * The available devices changed.
     *
     * @param name upstream's event label, such as {@code ResourceSliceAdd}
     */
    record DevicesReported(String name) implements ClusterEvent {}

    /** Returns upstream's {@code event} label for metrics. */
    default String label() {
        return switch (this) {
            case NodeChanged changed -> changed.before() == null ? "NodeAdd" : "NodeUpdate";
            case NodeRemoved removed -> "NodeDelete";
            case PodPlaced placed -> "AssignedPodAdd";
            case PodRemoved removed -> "AssignedPodDelete";
            case PodChanged changed -> "AssignedPodUpdate";
            case ClaimChanged changed -> changed.added() ? "PersistentVolumeClaimAdd" : "PersistentVolumeClaimUpdate";
            case VolumeFreed freed -> "PersistentVolumeUpdate";
            case StorageReported reported -> reported.name();
            case DeviceClaimChanged changed -> changed.added() ? "ResourceClaimAdd" : "ResourceClaimUpdate";
            case DevicesReported reported -> reported.name();
            case StorageClassChanged changed -> changed.added() ? "StorageClassAdd" : "StorageClassUpdate";
        };
    }
}
