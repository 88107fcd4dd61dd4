package io.myriad.hollow.api;

import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.hollow.command.PodOutcome;
import io.myriad.hollow.model.NodeAddresses;
import io.myriad.hollow.model.NodeState;
import io.myriad.hollow.model.ObjectName;
import io.myriad.hollow.model.PodCommands;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.preflight.ObjectKeys;

/**
 * A message to the simulated kubelets: a response or a watch event. Codes are HTTP status codes, or 0 if there was no
 * response.
 */
public sealed interface NodeInput {
    /** A message to one kubelet. */
    sealed interface ForKubelet extends NodeInput {
        /** Returns the index of the kubelet, which identifies it within this process. */
        int node();
    }

    /** A message about the pods of a node. */
    sealed interface ForPods extends ForKubelet {}

    /** A pod on the node was added, updated or, if {@code now} is null, deleted. */
    record PodSeen(int node, @Nullable PodView before, @Nullable PodView now) implements ForPods {}

    /** A pod that stages hold uses an IP, which may be empty, or has been deleted. */
    record StagedAddress(int node, String address, boolean used) implements ForKubelet {}

    /** Stages have taken the conditions of the Node, or have returned them to its kubelet. */
    record NodeHandedOver(int node) implements ForKubelet {}

    /** The initial list of the node's pods has been delivered. */
    record PodsListed(int node) implements ForPods {}

    /**
     * A Node was added or updated.
     *
     * @param state its state, or null if it belongs to another shard
     */
    record NodeSeen(String name, NodeAddresses addresses, @Nullable NodeState state) implements NodeInput {}

    /** A Node was deleted. */
    record NodeGone(String name) implements NodeInput {}

    /**
     * The initial list of Nodes has been delivered.
     *
     * @param leases the Leases of this shard's nodes as protobuf, by name
     */
    record NodesListed(Map<String, byte[]> leases) implements NodeInput {}

    /** The result of creating a Node, or of marking an existing one as simulated. */
    record Registered(String name, int code) implements NodeInput {}

    /**
     * The result of reading the Lease of a Node that is not simulated.
     *
     * @param lease the Lease as protobuf; empty on failure
     */
    record LeaseChecked(String name, int code, byte[] lease) implements NodeInput {}

    /**
     * The result of patching a Node's metadata and spec.
     *
     * @param version the Node's new resource version, or 0 on failure
     */
    record NodePatched(int node, int code, long version) implements ForKubelet {}

    /**
     * The result of a Node status update.
     *
     * @param version the Node's new resource version, or 0 on failure
     */
    record StatusWritten(int node, int code, long version) implements ForKubelet {}

    /**
     * The result of writing or reading the node's Lease.
     *
     * @param lease the current Lease as protobuf; empty on failure
     */
    record LeaseWritten(int node, int code, byte[] lease) implements ForKubelet {}

    /**
     * The result of reading an object that pods reference.
     *
     * @param keys the keys of its data
     * @param exclusiveVolume a claim's volume if it can be attached to only one node at a time, otherwise empty
     * @param unbound whether it is a claim without a volume
     */
    record ObjectRead(int node, ObjectName object, int code, ObjectKeys keys, String exclusiveVolume, boolean unbound)
            implements
                ForPods {
        private static final String PROVISIONER = "simulated.myriad.io";
        private static final Set<String> SHARED_MODES = Set.of("ReadWriteMany", "ReadOnlyMany");

        /** Extracts only the fields that kubelets need. In particular, no Secret value is retained. */
        public static ObjectRead of(int node, ObjectName object, int code, JsonNode tree) {
            ObjectKeys keys = object.kind() == ObjectName.Kind.CLAIM
                    ? ObjectKeys.ofClaim(tree)
                    : ObjectKeys.ofData(tree, object.kind() == ObjectName.Kind.SECRET);
            boolean unbound = object.kind() == ObjectName.Kind.CLAIM && code == 200
                    && !tree.path("status").path("phase").asString("").equals("Bound");
            return new ObjectRead(node, object, code, keys, exclusiveVolume(tree), unbound);
        }

        /** Only simulated volumes count: others may be of a type that is never attached, such as NFS or hostPath. */
        private static String exclusiveVolume(JsonNode claim) {
            JsonNode spec = claim.path("spec");
            boolean simulated = claim.path("metadata").path("annotations")
                    .path("volume.kubernetes.io/storage-provisioner").asString("").equals(PROVISIONER);
            return simulated && spec.path("accessModes").valueStream().map(JsonNode::asString)
                    .noneMatch(SHARED_MODES::contains) ? spec.path("volumeName").asString("") : "";
        }
    }

    /**
     * The result of running the commands with a {@linkplain PodCommands#key key}.
     *
     * @param outcome their outcome, or null after an unexpected error
     * @param problem that error, or empty
     */
    record CommandsRun(int node, String key, @Nullable PodOutcome outcome, String problem) implements ForPods {}

    /** The process of a running container has exited, such as a shell whose attached client closed its input. */
    record ContainerExited(int node, String uid, String container, int exitCode) implements ForPods {}

    /**
     * The result of reading the Node before a pod is rejected.
     *
     * @param object the Node, or null on failure
     */
    record NodeRead(int node, int code, @Nullable JsonNode object) implements ForPods {}

    /** The result of a pod status update or a pod deletion. */
    record PodWritten(int node, String uid, int code) implements ForPods {}

    /** Ends the loop's wait for its next timer. */
    record WakeUp() implements NodeInput {}
}
