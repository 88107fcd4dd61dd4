package io.myriad.cli.whatif;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.NodeInfo;
import io.myriad.api.GroupVersionResource;
import io.myriad.cli.api.Concurrently;
import io.myriad.cli.api.Lists;
import io.myriad.cli.settings.ClusterSize;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.model.pool.NodePool;
import io.myriad.model.pool.PoolNodes;
import io.myriad.model.pool.ResourceSlices;
import io.myriad.model.simulation.SimulatedNodes;

/** Adds nodes to the copy. They begin cordoned, so that the pods of DaemonSets get their place before pending pods do. */
final class NodeFactory {
    private static final ApiPath SLICES = ApiPath
            .of(new GroupVersionResource("resource.k8s.io", "v1", "resourceslices"));

    private final ApiClient client;
    private final AtomicInteger created = new AtomicInteger();
    /** The CSINode and the ResourceSlices of each model, by its name. */
    private final Map<String, List<ObjectNode>> attachments = new HashMap<>();

    NodeFactory(ApiClient client) {
        this.client = client;
    }

    /** Reads what copies of these nodes need, which is no longer possible once they are removed. */
    void remember(List<NodeInfo> models) {
        for (NodeInfo model : models) {
            attachments.computeIfAbsent(model.name(), name -> Stream.concat(
                    Stream.ofNullable(client.find(ApiPath.of(Resources.CSI_NODES).named(name))),
                    Lists.all(client, SLICES, Selection.fields("spec.nodeName=" + name), ApiObject::tree).stream())
                    .toList());
        }
    }

    /** Adds a copy of each model, and returns the models by the new names. */
    Map<String, NodeInfo> copy(List<NodeInfo> models) throws InterruptedException {
        remember(models);
        Map<String, NodeInfo> copies = new ConcurrentHashMap<>();
        Concurrently.forEach(models, model -> {
            String name = create(manifest(model)).path("name").asString("");
            copies.put(name, model);
            attachments.getOrDefault(model.name(), List.of()).forEach(original -> attach(original.deepCopy(), name));
        });
        return copies;
    }

    /** Adds nodes of a defined pool, and returns their names. */
    Set<String> define(NodePool pool, int count, Set<String> lostZones) throws InterruptedException {
        List<String> zones = pool.template().zones();
        boolean anyZone = lostZones.containsAll(zones);
        Set<String> names = ConcurrentHashMap.newKeySet();
        Concurrently.forEach(IntStream.iterate(0, index -> index + 1)
                .filter(index -> anyZone || !lostZones.contains(pool.template().zone(index))).limit(count).boxed()
                .toList(), index -> {
                    ObjectNode node = new PoolNodes(ClusterSize.NODE_NAME_PREFIX).apply(pool, index,
                            JsonNodeFactory.instance.objectNode());
                    node.withObjectProperty("metadata").remove("annotations"); // the pool's ownership, and its start delay
                    JsonNode metadata = create(node);
                    String name = metadata.path("name").asString("");
                    names.add(name);
                    ResourceSlices.of(pool, name, metadata.path("uid").asString(""))
                            .forEach(slice -> attach(slice, name));
                });
        return names;
    }

    private static ObjectNode manifest(NodeInfo model) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        model.labels().forEach(node.putObject("metadata").putObject("labels")::put);
        ArrayNode taints = node.putObject("spec").putArray("taints");
        model.taints().forEach(taint -> taints.addObject().put("key", taint.key()).put("value", taint.value())
                .put("effect", taint.effect().text()));
        ObjectNode capacity = node.putObject("status").putObject("capacity");
        model.allocatable().byName()
                .forEach((name, amount) -> capacity.put(name, amount + (name.equals("cpu") ? "m" : "")));
        return node;
    }

    /** Names and creates a Node, and returns its metadata. */
    private JsonNode create(ObjectNode node) {
        String name = "what-if-" + created.incrementAndGet();
        node.put("apiVersion", "v1").put("kind", "Node").withObjectProperty("metadata").put("name", name)
                .withObjectProperty("labels").put(SimulatedNodes.LABEL, "true").put("kubernetes.io/hostname", name);
        node.withObjectProperty("spec").put("unschedulable", true);
        return client.create(ApiPath.of(Resources.NODES), node).path("metadata");
    }

    private void attach(ObjectNode object, String node) {
        if (object.path("kind").asString("").equals("CSINode")) {
            object.putObject("metadata").put("name", node);
            client.create(ApiPath.of(Resources.CSI_NODES), object);
        } else {
            object.putObject("metadata").put("generateName", node + "-");
            ObjectNode pool = object.withObjectProperty("spec").put("nodeName", node).withObjectProperty("pool");
            pool.put("name", node + "/" + pool.path("name").asString(""));
            client.create(SLICES, object);
        }
    }
}
