package io.myriad.whatif.node;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiObject;
import io.myriad.importer.copy.Key;
import io.myriad.model.pool.NodePool;
import io.myriad.model.pool.PoolNodes;
import io.myriad.model.pool.ResourceSlices;
import io.myriad.model.taint.Taint;
import io.myriad.whatif.source.Source;
import io.myriad.whatif.source.StandIn;

/** Derives the models of new nodes from the source's nodes, and from the definitions of pools. */
public final class NodeModels {
    public static final String CSI_NODE = "CSINode.storage.k8s.io";
    public static final String RESOURCE_SLICE = "ResourceSlice.resource.k8s.io";
    private static final String REGION_LABEL = "topology.kubernetes.io/region";
    /** Machines of one type differ slightly in their memory and disk. */
    private static final double SAME_SIZE_TOLERANCE = 0.02;

    private final Source source;
    private final Map<String, NodePool> definitions;
    private final VolumeTopology topology;
    private final Map<String, List<ObjectNode>> slicesByNode;
    private final Map<String, List<PodInfo>> staticPodsByNode;
    private final Map<String, List<NodeInfo>> commonest = new LinkedHashMap<>();

    public NodeModels(Source source, List<NodePool> definitions) {
        this.source = source;
        this.definitions = definitions.stream().collect(Collectors.toMap(NodePool::name, pool -> pool));
        this.topology = new VolumeTopology(source);
        this.slicesByNode = source.objects(RESOURCE_SLICE).map(ApiObject::copy)
                .collect(Collectors.groupingBy(slice -> slice.path("spec").path("nodeName").asString("")));
        this.staticPodsByNode = source.snapshot().pods().stream().filter(pod -> pod.isActive()
                && pod.management() == PodInfo.Management.NODE && !pod.owner().kind().equals("DaemonSet"))
                .collect(Collectors.groupingBy(PodInfo::node));
        source.snapshot().nodes().values().stream()
                .collect(Collectors.groupingBy(NodeInfo::pool, TreeMap::new, Collectors.toList())).values().stream()
                .sorted(Comparator.comparingInt(pool -> -pool.size()))
                .forEachOrdered(pool -> commonest.put(pool.getFirst().pool(),
                        pool.stream().collect(Collectors.groupingBy(NodeInfo::zone, TreeMap::new, Collectors.toList()))
                                .values().stream().map(NodeModels::commonest).toList()));
    }

    /** Returns the smallest node of the commonest size and taints. */
    private static NodeInfo commonest(List<NodeInfo> nodes) {
        List<List<NodeInfo>> groups = new ArrayList<>();
        for (NodeInfo node : nodes) {
            groups.stream().filter(group -> isAlike(group.getFirst(), node)).findFirst()
                    .ifPresentOrElse(group -> group.add(node), () -> groups.add(new ArrayList<>(List.of(node))));
        }
        return Collections.min(Collections.max(groups, Comparator.comparingInt(List::size)),
                Comparator.comparingLong(node -> node.allocatable().amount("memory")));
    }

    private static boolean isAlike(NodeInfo one, NodeInfo other) {
        return lastingTaints(one).equals(lastingTaints(other))
                && Stream.of(one, other).flatMap(node -> node.allocatable().byName().keySet().stream()).allMatch(
                        name -> Math.abs(one.allocatable().amount(name) - other.allocatable().amount(name)) <= one
                                .allocatable().amount(name) * SAME_SIZE_TOLERANCE);
    }

    /** Returns the taints that a new node like this one has. */
    private static Set<Taint> lastingTaints(NodeInfo node) {
        return node.taints().stream().filter(taint -> !NodeIdentity.isPassing(taint))
                .map(taint -> new Taint(taint.key(), taint.value(), taint.effect())).collect(Collectors.toSet());
    }

    /** Returns the commonest node of each pool and zone. Larger pools come first. */
    public List<NodeInfo> commonestNodes() {
        return commonest.values().stream().flatMap(List::stream).toList();
    }

    public boolean isDefined(String pool) {
        return definitions.containsKey(pool);
    }

    /** Returns a model for each zone of a pool; none if the pool neither is defined nor has nodes. */
    public List<NodeModel> of(String pool) {
        NodePool definition = definitions.get(pool);
        if (definition == null) {
            return commonest.getOrDefault(pool, List.of()).stream().map(this::like).toList();
        }
        List<String> zones = definition.template().zones().isEmpty()
                ? source.snapshot().nodes().values().stream().map(NodeInfo::zone).distinct().sorted().toList()
                : definition.template().zones();
        return (zones.isEmpty() ? Stream.of("") : zones.stream()).map(zone -> defined(definition, zone)).toList();
    }

    /** Returns the model of a replacement for a node of the source. */
    public NodeModel like(NodeInfo original) {
        ObjectNode node = JsonNodes.FACTORY.objectNode();
        original.labels().forEach(node.putObject("metadata").putObject("labels")::put);
        ArrayNode taints = node.putObject("spec").putArray("taints");
        lastingTaints(original).forEach(taint -> taints.addObject().put("key", taint.key()).put("value", taint.value())
                .put("effect", taint.effect().text()));
        ObjectNode capacity = node.putObject("status").putObject("capacity");
        original.allocatable().byName()
                .forEach((name, amount) -> capacity.put(name, amount + (name.equals("cpu") ? "m" : "")));
        return new NodeModel(original.pool(), original.zone(), node, identityLabels(original),
                Stream.of(drivers(original), slicesByNode.getOrDefault(original.name(), List.of()).stream(),
                        staticPodsByNode.getOrDefault(original.name(), List.of()).stream().map(this::staticPod))
                        .flatMap(objects -> objects).toList());
    }

    private Set<String> identityLabels(NodeInfo node) {
        return NodeIdentity.labels(node, source.view(Key.NODE, "", node.name()).at("spec").at("providerID").text(),
                topology.perNodeKeys());
    }

    private Stream<ObjectNode> drivers(NodeInfo node) {
        ObjectView spec = source.view(CSI_NODE, "", node.name()).at("spec");
        return spec.isPresent()
                ? Stream.of(JsonNodes.FACTORY.objectNode().put("apiVersion", "storage.k8s.io/v1")
                        .put("kind", "CSINode").set("spec", spec.tree()))
                : Stream.empty();
    }

    /** Returns a mirror pod, named without its node. */
    private ObjectNode staticPod(PodInfo original) {
        ObjectNode pod = new StandIn(source, original).manifest();
        pod.withObjectProperty("metadata").retain("namespace", "labels", "annotations").put("name",
                original.key().name().replace("-" + original.node(), ""));
        return pod;
    }

    private NodeModel defined(NodePool pool, String zone) {
        ObjectNode node = new PoolNodes("").apply(pool, 0, JsonNodes.FACTORY.objectNode());
        node.withObjectProperty("metadata").remove("annotations"); // the pool's ownership, and its start delay
        ObjectNode labels = node.withObjectProperty("metadata").withObjectProperty("labels");
        // A node of the same zone shows which drivers run there; one of another zone is the next best.
        Optional<NodeInfo> neighbour = commonestNodes().stream()
                .min(Comparator.comparing(other -> !other.zone().equals(zone)));
        Set<String> naming = neighbour.map(this::identityLabels).orElse(Set.of());
        if (!zone.isEmpty()) {
            labels.put(NodeInfo.ZONE_LABEL, zone);
        }
        if (pool.template().region().isEmpty()) {
            neighbour.map(other -> other.labels().get(REGION_LABEL))
                    .ifPresent(value -> labels.put(REGION_LABEL, value));
        }
        topology.labelsIn(zone, naming).forEach((key, value) -> labels.putIfAbsent(key, labels.stringNode(value)));
        return new NodeModel(pool.name(), zone, node, naming,
                Stream.concat(neighbour.stream().flatMap(this::drivers), ResourceSlices.of(pool, "node", "").stream())
                        .toList());
    }
}
