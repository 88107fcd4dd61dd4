package io.myriad.whatif.verdict;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;

/** The members of the source's control plane, as far as its static pods and the roles of its Nodes show them. */
public final class ControlPlane {
    private static final String ETCD = "etcd";
    private static final String API_SERVER = "kube-apiserver";
    private static final String ROLE = "node-role.kubernetes.io/";
    private static final Pattern COMPONENT = Pattern
            .compile(
                    "(?:openshift-)?(etcd|kube-apiserver|kube-controller-manager|kube-scheduler)(?:-manager-main|-member|-server)?");

    /** A component with fewer working members than it needs. */
    public record Loss(String component, int members, int remaining, int needed) {}

    /** Whether each member works, by component and node. */
    private final Map<String, Map<String, Boolean>> members = new TreeMap<>();

    public ControlPlane(ClusterSnapshot cluster) {
        for (PodInfo pod : cluster.pods()) {
            if (pod.isActive() && (pod.management() == PodInfo.Management.NODE
                    || pod.management() == PodInfo.Management.NONE) && !pod.owner().kind().equals("DaemonSet")) {
                Matcher name = COMPONENT.matcher(pod.key().name().replace("-" + pod.node(), ""));
                if (name.matches() && pod.key().name().endsWith("-" + pod.node())) {
                    add(name.group(1), pod.node(), cluster.isServing(pod));
                }
            }
        }
        Set<String> withPods = Set.copyOf(members.keySet());
        for (NodeInfo node : cluster.nodes().values()) {
            if (!withPods.contains(ETCD) && node.labels().containsKey(ROLE + ETCD)) {
                add(ETCD, node.name(), node.ready());
            }
            if (!withPods.contains(API_SERVER) && Stream.of("control-plane", "controlplane", "master")
                    .anyMatch(role -> node.labels().containsKey(ROLE + role))) {
                add(API_SERVER, node.name(), node.ready());
            }
        }
    }

    private void add(String component, String node, boolean works) {
        members.computeIfAbsent(component, first -> new HashMap<>()).put(node, works);
    }

    /** Returns the components that fail without these nodes. */
    public List<Loss> without(Set<String> nodes) {
        return members.keySet().stream().flatMap(component -> loss(component, nodes, component.equals(ETCD)).stream())
                .toList();
    }

    private Optional<Loss> loss(String component, Set<String> nodes, boolean needsMajority) {
        Map<String, Boolean> all = members.getOrDefault(component, Map.of());
        int remaining = (int) all.entrySet().stream().filter(one -> one.getValue() && !nodes.contains(one.getKey()))
                .count();
        int needed = needsMajority ? all.size() / 2 + 1 : 1;
        return remaining < needed && !Collections.disjoint(all.keySet(), nodes)
                ? Optional.of(new Loss(component, all.size(), remaining, needed))
                : Optional.empty();
    }

    /** Whether etcd is not visible, and would lose its quorum if it ran beside the API servers. */
    boolean mayLoseQuorum(Set<String> nodes) {
        return !members.containsKey(ETCD) && loss(API_SERVER, nodes, true).isPresent();
    }
}
