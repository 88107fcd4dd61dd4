package io.myriad.controller.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.control.client.ApiObject;
import io.myriad.control.informer.Extractor;
import io.myriad.model.taint.Taint;

/** Converts API objects to {@link Node}s. Thread-safe. */
final class NodeReader implements Extractor<Node> {
    private static final ObjectType NODE = Schema.builtin().type("io.k8s.api.core.v1.Node");

    private final MetaReader metadata;

    NodeReader(MetaReader metadata) {
        this.metadata = metadata;
    }

    @Override
    public Node extract(ApiObject object) {
        ObjectView node = object.bytes().view(NODE);
        List<Taint> taints = new ArrayList<>();
        for (ObjectView taint : node.at("spec").at("taints")) {
            taints.add(Taint.of(taint));
        }
        Map<String, Node.Condition> conditions = new HashMap<>();
        for (ObjectView condition : node.at("status").at("conditions")) {
            conditions.put(condition.at("type").text(), new Node.Condition(
                    condition.at("status").text(), PodReader.time(condition.at("lastHeartbeatTime"))));
        }
        return new Node(metadata.read(object), node.at("spec").at("unschedulable").flag(false),
                List.copyOf(taints), Map.copyOf(conditions));
    }
}
