package io.myriad.hollow.node;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Objects;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.codec.timestamp.Renewal;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.hollow.model.NodeProfile;
import io.myriad.hollow.model.NodeState;
import io.myriad.model.simulation.SimulatedNodes;

/**
 * The fields of a node's Lease that tell who holds it. The static methods encode the Leases that a kubelet writes.
 *
 * @param nodeUid the UID of the Node that owns the Lease, or empty
 * @param simulator the {@linkplain NodeProfile#simulator simulator} that last acquired the Lease, or empty
 * @param endpoint the kubelet API of that simulator's process, or empty
 */
record LeaseState(String holder, String nodeUid, String simulator, String endpoint, Instant renewed,
        long durationSeconds) {
    private static final ObjectType LEASE = Schema.builtin().type("io.k8s.api.coordination.v1.Lease");
    private static final Renewal RENEWAL = new Renewal(LEASE, "spec", "renewTime");
    /** The duration of a kubelet's Lease, which is assumed for a Lease without one. */
    private static final int DURATION_SECONDS_DEFAULT = 40;

    /** Reads a Lease from protobuf. */
    static LeaseState of(byte[] lease) {
        ObjectView view = ObjectView.of(lease, LEASE);
        ObjectView metadata = view.at("metadata");
        ObjectView spec = view.at("spec");
        long seconds = spec.at("leaseDurationSeconds").integer();
        return new LeaseState(spec.at("holderIdentity").text(), metadata.at("ownerReferences").first().at("uid").text(),
                metadata.at("annotations").at(SimulatedNodes.SIMULATOR).text(),
                metadata.at("annotations").at(SimulatedNodes.KUBELET_ENDPOINT).text(),
                Objects.requireNonNullElse(spec.at("renewTime").time(), Instant.EPOCH),
                seconds > 0 ? seconds : DURATION_SECONDS_DEFAULT);
    }

    Instant expiry() {
        return renewed.plusSeconds(durationSeconds);
    }

    /** Whether the Lease is as this process writes it for the Node, apart from the time. */
    boolean isAsWritten(NodeProfile profile, NodeState node) {
        return equals(new LeaseState(node.name(), node.uid(), profile.simulator(), profile.kubeletEndpoint(), renewed,
                profile.leaseDurationSeconds()));
    }

    /** Builds a new Lease for the node, as JSON. */
    static byte[] created(NodeProfile profile, NodeState node, Instant now) {
        ObjectNode lease = JsonNodes.FACTORY.objectNode().put("apiVersion", "coordination.k8s.io/v1")
                .put("kind", "Lease");
        lease.putObject("metadata").put("name", node.name()).put("namespace", SimulatedNodes.LEASE_NAMESPACE);
        return withHolder(lease, profile, node, now).toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Returns an existing Lease, as protobuf, with this process as its holder. */
    static byte[] acquired(byte[] lease, NodeProfile profile, NodeState node, Instant now) {
        return ProtobufWriter.write(withHolder(ProtobufReader.read(lease, 0, lease.length, LEASE), profile, node, now),
                LEASE);
    }

    private static ObjectNode withHolder(ObjectNode lease, NodeProfile profile, NodeState node, Instant now) {
        ObjectNode metadata = lease.withObject("metadata");
        metadata.putArray("ownerReferences").addObject().put("apiVersion", "v1").put("kind", "Node")
                .put("name", node.name()).put("uid", node.uid());
        ObjectNode annotations = metadata.withObject("annotations").put(SimulatedNodes.SIMULATOR, profile.simulator());
        if (profile.kubeletEndpoint().isEmpty()) {
            annotations.remove(SimulatedNodes.KUBELET_ENDPOINT);
        } else {
            annotations.put(SimulatedNodes.KUBELET_ENDPOINT, profile.kubeletEndpoint());
        }
        lease.withObject("spec").put("holderIdentity", node.name())
                .put("leaseDurationSeconds", profile.leaseDurationSeconds())
                .put("renewTime", Timestamps.formatMicro(now));
        return lease;
    }

    /**
     * Returns the Lease with only {@code renewTime} changed. A kubelet sends the same, and it is the cheapest update
     * for the API server.
     */
    static byte[] renewed(byte[] lease, Instant now) {
        return RENEWAL.with(lease, now);
    }
}
