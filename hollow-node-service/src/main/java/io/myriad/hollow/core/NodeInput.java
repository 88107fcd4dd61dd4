package io.myriad.hollow.core;

import java.util.HashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** What kubelets are told. Codes are HTTP's, 0 when no answer came. */
public sealed interface NodeInput {
    /** The number of the node it is for. */
    int node();

    /** A pod of the node is as {@code now}, or gone. */
    record PodSeen(int node, @Nullable PodView before, @Nullable PodView now) implements NodeInput {}

    /** All pods that the node had when their watch began have been seen. */
    record PodsListed(int node) implements NodeInput {}

    /**
     * The Node exists, or not.
     *
     * @param created whether it did not exist before
     * @param reported whether its status is what its kubelet reports
     * @param podRanges its pods' ranges separated by commas, empty when it has none
     * @param lease its lease as the API has it, a protobuf message; empty when there is none or it is unknown
     */
    record Registered(int node, int code, boolean created, boolean reported, String uid, String podRanges,
            byte[] lease)
            implements
                NodeInput {}

    /**
     * The Node's conditions are not those that its kubelet reports: somebody else has written them.
     *
     * @param version the Node's resource version with them
     */
    record StatusDiffers(int node, long version) implements NodeInput {}

    /**
     * The Node's status was written, or not.
     *
     * @param version the Node's resource version with it, 0 when it was not written
     */
    record StatusWritten(int node, int code, long version) implements NodeInput {}

    /**
     * The lease was written or read, or not.
     *
     * @param lease the lease as the API has it, a protobuf message; empty when it was not written
     */
    record LeaseWritten(int node, int code, byte[] lease) implements NodeInput {}

    /**
     * An object that pods refer to was read, or not.
     *
     * @param keys those of its data
     * @param exclusiveVolume the volume of a claim, if only one node can use it at a time; else empty
     */
    record ObjectRead(int node, ObjectName object, int code, Set<String> keys, String exclusiveVolume)
            implements
                NodeInput {
        private static final String PROVISIONER = "simulated.myriad.io";
        private static final Set<String> SHARED_MODES = Set.of("ReadWriteMany", "ReadOnlyMany");

        /** Keeps only what kubelets need of an object, and so no value of a Secret. */
        public static ObjectRead of(int node, ObjectName object, int code, JsonNode tree) {
            Set<String> keys = new HashSet<>(tree.path("data").propertyNames());
            keys.addAll(tree.path("binaryData").propertyNames());
            return new ObjectRead(node, object, code, Set.copyOf(keys), exclusiveVolume(tree));
        }

        /** Other volumes than simulated ones may be of a type that is never attached, such as NFS or a host path. */
        private static String exclusiveVolume(JsonNode claim) {
            JsonNode spec = claim.path("spec");
            boolean simulated = claim.path("metadata").path("annotations")
                    .path("volume.kubernetes.io/storage-provisioner").asString("").equals(PROVISIONER);
            return simulated && spec.path("accessModes").valueStream().map(JsonNode::asString)
                    .noneMatch(SHARED_MODES::contains) ? spec.path("volumeName").asString("") : "";
        }
    }

    /**
     * The commands with a {@linkplain PodCommands#key key} were run, or not.
     *
     * @param ends null after an unexpected error
     * @param problem that error, or empty
     */
    record CommandsRun(int node, String key, @Nullable CommandEnds ends, String problem) implements NodeInput {}

    /** A pod's status was written, or the pod deleted, or not. */
    record PodWritten(int node, String uid, int code) implements NodeInput {}
}
