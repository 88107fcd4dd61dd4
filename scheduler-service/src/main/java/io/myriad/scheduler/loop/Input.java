package io.myriad.scheduler.loop;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.myriad.api.selector.LabelSelector;
import io.myriad.model.storage.PersistentVolume;
import io.myriad.model.storage.PersistentVolumeClaim;
import io.myriad.model.storage.StorageClass;
import io.myriad.scheduler.device.DeviceClaim;
import io.myriad.scheduler.device.DeviceClass;
import io.myriad.scheduler.device.DeviceSlice;
import io.myriad.scheduler.device.DeviceTaintRule;
import io.myriad.scheduler.model.Attachment;
import io.myriad.scheduler.model.CsiDriver;
import io.myriad.scheduler.model.CsiNode;
import io.myriad.scheduler.model.DisruptionBudget;
import io.myriad.scheduler.model.Node;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.model.StorageCapacity;
import io.myriad.scheduler.model.Workload;
import io.myriad.scheduler.queue.QueueSnapshot;

/**
 * A message to the scheduling loop: an informer event, a leadership change or the result of a write. Messages are
 * processed in order.
 */
public sealed interface Input {
    /**
     * A pod was added, updated or, if {@code now} is null, deleted.
     *
     * @param before its previous state, or null if it was added
     */
    record PodSeen(@Nullable Pod before, @Nullable Pod now) implements Input {}

    /** A node was added, updated or, if {@code now} is null, deleted. */
    record NodeSeen(@Nullable Node before, @Nullable Node now) implements Input {}

    /** A namespace's labels changed; null if it was deleted. */
    record NamespaceSeen(String name, @Nullable Map<String, String> labels) implements Input {}

    /** A Service's selector changed; null if the Service was deleted or has none. */
    record ServiceSeen(String namespace, String name, @Nullable Map<String, String> selector) implements Input {}

    /** A workload controller's selector changed; null if it was deleted. */
    record WorkloadSeen(String namespace, Workload workload, @Nullable LabelSelector selector) implements Input {}

    /** A PodDisruptionBudget was added, updated or, if {@code now} is null, deleted. */
    record BudgetSeen(String namespace, String name, @Nullable DisruptionBudget now) implements Input {}

    /** A PersistentVolumeClaim was added, updated or, if {@code now} is null, deleted. */
    record ClaimSeen(String namespace, String name, @Nullable PersistentVolumeClaim before,
            @Nullable PersistentVolumeClaim now) implements Input {}

    /** A PersistentVolume was added, updated or, if {@code now} is null, deleted. */
    record VolumeSeen(String name, @Nullable PersistentVolume before,
            @Nullable PersistentVolume now) implements Input {}

    /** A StorageClass was added, updated or, if {@code now} is null, deleted. */
    record StorageClassSeen(String name, @Nullable StorageClass before,
            @Nullable StorageClass now) implements Input {}

    /** A CSIDriver was added, updated or, if {@code now} is null, deleted. */
    record DriverSeen(String name, @Nullable CsiDriver now) implements Input {}

    /** A CSINode was added, updated or, if {@code now} is null, deleted. */
    record NodeDriversSeen(String node, @Nullable CsiNode before, @Nullable CsiNode now) implements Input {}

    /** A CSIStorageCapacity was added, updated or, if {@code now} is null, deleted. */
    record CapacitySeen(String namespace, String name, @Nullable StorageCapacity before,
            @Nullable StorageCapacity now) implements Input {}

    /** A VolumeAttachment was added, updated or, if {@code now} is null, deleted. */
    record AttachmentSeen(String name, @Nullable Attachment now) implements Input {}

    /** A ResourceClaim was added, updated or, if {@code now} is null, deleted. */
    record DeviceClaimSeen(String namespace, String name, @Nullable DeviceClaim before,
            @Nullable DeviceClaim now) implements Input {}

    /** A ResourceSlice was added, updated or, if {@code now} is null, deleted. */
    record SliceSeen(String name, @Nullable DeviceSlice before, @Nullable DeviceSlice now) implements Input {}

    /** A DeviceClass was added, updated or, if {@code now} is null, deleted. */
    record DeviceClassSeen(String name, @Nullable DeviceClass before, @Nullable DeviceClass now) implements Input {}

    /** A DeviceTaintRule was added, updated or, if {@code now} is null, deleted. */
    record TaintRuleSeen(String name, @Nullable DeviceTaintRule now) implements Input {}

    /** The ResourceClaims of an assumed pod have been allocated and reserved for it. */
    record Reserved(Pod pod, List<DeviceClaim> claims) implements Input {}

    /** All informers have delivered their initial lists. */
    record Synced() implements Input {}

    /**
     * This process acquired or lost leadership.
     *
     * @param taken completed once the loop has applied the change, and has started or stopped scheduling
     */
    record Leading(boolean leads, CompletableFuture<Void> taken) implements Input {}

    /**
     * The result of an attempt to bind a pod.
     *
     * @param error the error message, or empty on success
     */
    record Bound(Pod pod, Outcome outcome, String error) implements Input {
        public enum Outcome {
            BOUND,
            /** The pod no longer exists. */
            GONE,
            /** The request was not sent, because this process may not write or no server was reachable. */
            NOT_SENT,
            /** The request was rejected, or its outcome is unknown. */
            FAILED
        }
    }

    /** A request for a snapshot of the scheduling queue. */
    record Inspect(CompletableFuture<QueueSnapshot> snapshot) implements Input {}
}
