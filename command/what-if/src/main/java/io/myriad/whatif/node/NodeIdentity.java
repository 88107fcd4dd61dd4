package io.myriad.whatif.node;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.myriad.analysis.NodeInfo;
import io.myriad.model.taint.Taint;

/** Tells what belongs to one machine, or to its present state, from what it shares with the other nodes of its pool. */
public final class NodeIdentity {
    static final String HOSTNAME = "kubernetes.io/hostname";
    /** The taint that keeps pods from a node whose pressure condition the import has ended. */
    public static final String PRESSURE_TAINT = "myriad.io/pressure";
    private static final Pattern NAMING_KEY = Pattern
            .compile("(?i)(.*[/.])?(node|host|machine|instance)([-_.]?(name|id))|.*(csi|topology).*/(node|host)");
    /** The taints that kubelets, autoscalers, network plugins and upgrade tools set while a node starts or stops. */
    private static final Pattern PASSING_TAINT = Pattern.compile(String.join("|", PRESSURE_TAINT,
            "node(\\.cloudprovider)?\\.kubernetes\\.io/.*", "karpenter\\.sh/(disrupted|disruption|unregistered)",
            "ToBeDeletedByClusterAutoscaler", "DeletionCandidateOfClusterAutoscaler", "UpdateInProgress",
            "(ignore|startup|status)-taint\\.cluster-autoscaler\\.kubernetes\\.io/.*", ".*/(agent-|cni-)?not-ready",
            "cloud\\.google\\.com/(impending-node-termination|active-node-maintenance)",
            "aws-node-termination-handler/.*", "node\\.cluster\\.x-k8s\\.io/(uninitialized|outdated-revision)",
            "remediator\\.kubernetes\\.azure\\.com/.*", "weave\\.works/kured-.*",
            "kops\\.k8s\\.io/scheduled-for-update",
            "nvidia\\.com/gpu-driver-upgrade.*", "medik8s\\.io/.*"));

    private NodeIdentity() {}

    static boolean isPassing(Taint taint) {
        return PASSING_TAINT.matcher(taint.key()).matches()
                || (taint.key().equals("eks.amazonaws.com/nodegroup") && taint.value().equals("unschedulable"));
    }

    /**
     * Returns the keys of the labels that name a node.
     *
     * @param providerId its {@code spec.providerID}
     * @param perNodeKeys the keys of volume topologies that are known to differ for each node
     */
    static Set<String> labels(NodeInfo node, String providerId, Set<String> perNodeKeys) {
        Set<String> names = new HashSet<>(List.of(node.name(), node.name().split("\\.", 2)[0],
                node.labels().getOrDefault(HOSTNAME, ""), providerId.substring(providerId.lastIndexOf('/') + 1)));
        // A small cluster may name a node after its zone, its pool or its role.
        names.removeAll(List.of("", node.zone(), node.pool()));
        return node.labels().entrySet().stream()
                .filter(label -> names.contains(label.getValue()) || perNodeKeys.contains(label.getKey())
                        || NAMING_KEY.matcher(label.getKey()).matches())
                .map(Map.Entry::getKey).collect(Collectors.toSet());
    }
}
