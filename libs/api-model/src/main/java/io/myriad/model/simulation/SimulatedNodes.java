package io.myriad.model.simulation;

import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ObjectView;

/** The labels and annotations that identify simulated Nodes and the process that simulates them. */
public final class SimulatedNodes {
    /** The label of simulated Nodes, with the value {@code true}; also the key of their optional taint. */
    public static final String LABEL = "myriad.io/simulated";
    /** The Node annotation with the time that a node needs to become ready after its creation. */
    public static final String START_SECONDS = "myriad.io/start-seconds";
    /** The prefix of {@code containerRuntimeVersion} in a status that a simulator has written. */
    public static final String RUNTIME_PREFIX = "hollow://";
    /** The namespace of the nodes' Leases. */
    public static final String LEASE_NAMESPACE = "kube-node-lease";
    /** The annotation of a Lease that a simulator holds. Processes that share their nodes have the same value. */
    public static final String SIMULATOR = "myriad.io/simulator";
    /** The annotation of a Lease with the {@code host:port} of the simulator's kubelet API, if it serves one. */
    public static final String KUBELET_ENDPOINT = "myriad.io/kubelet-endpoint";
    private static final String KWOK_ANNOTATION = "kwok.x-k8s.io/node";

    private SimulatedNodes() {}

    /**
     * Whether a Node asks to be simulated, by the label or by KWOK's annotation. The label takes precedence, so the
     * value {@code false} opts out.
     */
    public static boolean isMarked(ObjectView node) {
        ObjectView metadata = node.at("metadata");
        ObjectView label = metadata.at("labels").at(LABEL);
        return isMarked(label.isPresent() ? label.text() : null, metadata.at("annotations").at(KWOK_ANNOTATION).text());
    }

    /** Like {@link #isMarked(ObjectView)}, for a Node with these labels and annotations. */
    public static boolean isMarked(Map<String, String> labels, Map<String, String> annotations) {
        return isMarked(labels.get(LABEL), annotations.getOrDefault(KWOK_ANNOTATION, ""));
    }

    private static boolean isMarked(@Nullable String label, String kwokAnnotation) {
        return label == null ? kwokAnnotation.equals("fake") : label.equals("true");
    }

    /** Whether a simulator has written the Node's status. */
    public static boolean hasSimulatedStatus(ObjectView node) {
        return node.at("status").at("nodeInfo").at("containerRuntimeVersion").text().startsWith(RUNTIME_PREFIX);
    }
}
