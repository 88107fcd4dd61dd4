package io.myriad.analysis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.value.Quantity;
import io.myriad.control.client.ApiObject;
import io.myriad.model.pool.NodePool;
import io.myriad.model.taint.Taint;

/** What the reports need to know about a Node. */
public record NodeInfo(String name, String pool, String zone, Map<String, String> labels, List<Taint> taints,
        Amounts allocatable, boolean ready, boolean cordoned) {
    public static final String ZONE_LABEL = "topology.kubernetes.io/zone";
    public static final String BETA_ZONE_LABEL = "failure-domain.beta.kubernetes.io/zone";
    /** The labels that name a node's pool; the first one that it has counts. */
    public static final List<String> POOL_LABELS = List.of("pool", NodePool.LABEL, "karpenter.sh/nodepool",
            "eks.amazonaws.com/nodegroup", "cloud.google.com/gke-nodepool", "kubernetes.azure.com/agentpool",
            "kops.k8s.io/instancegroup", "node.kubernetes.io/instance-type");

    public static NodeInfo of(ApiObject object, List<String> poolLabels) {
        ObjectView node = Views.of(object);
        Map<String, String> labels = object.labels();
        List<Taint> taints = new ArrayList<>();
        node.at("spec").at("taints").forEach(taint -> taints.add(Taint.of(taint)));
        Map<String, Quantity> allocatable = new HashMap<>();
        node.at("status").at("allocatable")
                .entries((name, amount) -> allocatable.put(name, Quantity.parse(amount.text())));
        return new NodeInfo(object.name(),
                poolLabels.stream().map(labels::get).filter(Objects::nonNull).findFirst().orElse(NodePool.DEFAULT),
                labels.getOrDefault(ZONE_LABEL, labels.getOrDefault(BETA_ZONE_LABEL, "")), labels, List.copyOf(taints),
                Amounts.of(allocatable),
                Views.condition(node.at("status"), "Ready", "True").isPresent(),
                node.at("spec").at("unschedulable").flag(false));
    }

    public boolean isSchedulable() { return ready && !cordoned; }

    /** Returns its labels with {@code pool} and {@code zone}, which selectors can use whatever the provider. */
    public Map<String, String> selectableLabels() {
        Map<String, String> all = new HashMap<>(labels);
        all.putIfAbsent("pool", pool);
        all.putIfAbsent("zone", zone);
        if (!zone.isEmpty()) {
            all.putIfAbsent(ZONE_LABEL, zone);
        }
        return all;
    }

    /** Orders nodes by pool and name, so that {@code node-9} precedes {@code node-10}. */
    public static Comparator<NodeInfo> byName() {
        return Comparator.comparing(NodeInfo::pool).thenComparingInt(node -> node.name.length())
                .thenComparing(NodeInfo::name);
    }
}
