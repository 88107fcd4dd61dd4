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

/** What the loop is told, in the order it happened. */
public sealed interface Input {
    /**
     * A pod is seen as {@code now}, or gone.
     *
     * @param before as it was seen before, null for the first time
     */
    record PodSeen(@Nullable Pod before, @Nullable Pod now) implements Input {}

    /** A node is seen as {@code now}, or gone. */
    record NodeSeen(@Nullable Node before, @Nullable Node now) implements Input {}

    /** A namespace has these labels; null when it is gone. */
    record NamespaceSeen(String name, @Nullable Map<String, String> labels) implements Input {}

    /** A service has this selector; null when it is gone or has none. */
    record ServiceSeen(String namespace, String name, @Nullable Map<String, String> selector) implements Input {}

    /** A controller has this selector; null when it is gone. */
    record WorkloadSeen(String namespace, Workload workload, @Nullable LabelSelector selector) implements Input {}

    /** A disruption budget is as {@code now}, or gone. */
    record BudgetSeen(String namespace, String name, @Nullable DisruptionBudget now) implements Input {}

    /** A claim is as {@code now}, or gone. */
    record ClaimSeen(String namespace, String name, @Nullable PersistentVolumeClaim before,
            @Nullable PersistentVolumeClaim now) implements Input {}

    /** A volume is as {@code now}, or gone. */
    record VolumeSeen(String name, @Nullable PersistentVolume before,
            @Nullable PersistentVolume now) implements Input {}

    /** A StorageClass is as {@code now}, or gone. */
    record StorageClassSeen(String name, @Nullable StorageClass before,
            @Nullable StorageClass now) implements Input {}

    /** A CSI driver is as {@code now}, or gone. */
    record DriverSeen(String name, @Nullable CsiDriver now) implements Input {}

    /** A node has these CSI drivers; null for none. */
    record NodeDriversSeen(String node, @Nullable CsiNode before, @Nullable CsiNode now) implements Input {}

    /** So much storage is free; null when the report is gone. */
    record CapacitySeen(String namespace, String name, @Nullable StorageCapacity before,
            @Nullable StorageCapacity now) implements Input {}

    /** A volume is attached to a node; null when it is no more. */
    record AttachmentSeen(String name, @Nullable Attachment now) implements Input {}

    /** A ResourceClaim is as {@code now}, or gone. */
    record DeviceClaimSeen(String namespace, String name, @Nullable DeviceClaim before,
            @Nullable DeviceClaim now) implements Input {}

    /** A ResourceSlice is as {@code now}, or gone. */
    record SliceSeen(String name, @Nullable DeviceSlice before, @Nullable DeviceSlice now) implements Input {}

    /** A DeviceClass is as {@code now}, or gone. */
    record DeviceClassSeen(String name, @Nullable DeviceClass before, @Nullable DeviceClass now) implements Input {}

    /** A DeviceTaintRule is as {@code now}, or gone. */
    record TaintRuleSeen(String name, @Nullable DeviceTaintRule now) implements Input {}

    /** The claims of a pod that is being bound have their devices and are reserved for it. */
    record Reserved(Pod pod, List<DeviceClaim> claims) implements Input {}

    /** Everything there was at the start has been told. */
    record Synced() implements Input {}

    /**
     * This process leads now, or no more.
     *
     * @param taken completed when the loop has taken it in: from then on it decides, or does not
     */
    record Leading(boolean leads, CompletableFuture<Void> taken) implements Input {}

    /**
     * An attempt to bind a pod is over.
     *
     * @param error why it failed, empty when it did not
     */
    record Bound(Pod pod, Outcome outcome, String error) implements Input {
        /** How it ended. */
        public enum Outcome {
            BOUND,
            /** There is no such pod any more. */
            GONE,
            /** This process may not write, or reached no server: nothing has happened. */
            NOT_SENT,
            /** Refused, or what has happened is not known. */
            FAILED
        }
    }

    /** A request for a snapshot of the scheduling queue. */
    record Inspect(CompletableFuture<QueueSnapshot> snapshot) implements Input {}
}
