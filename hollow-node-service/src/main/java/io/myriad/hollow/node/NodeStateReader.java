package io.myriad.hollow.node;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.github.benmanes.caffeine.cache.Cache;
import tools.jackson.databind.JsonNode;

import io.myriad.api.cache.Caches;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.codec.projection.FieldMask;
import io.myriad.api.codec.projection.SharedParts;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.value.IpPrefix;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.model.NodeAddresses;
import io.myriad.hollow.model.NodeResources;
import io.myriad.hollow.model.NodeState;
import io.myriad.hollow.model.NodeView;
import io.myriad.hollow.model.Shard;
import io.myriad.model.simulation.NodeOutage;
import io.myriad.model.simulation.SimulatedNodes;

/** Reads a {@link NodeState} from a Node without decoding other fields, and interns equal values. Thread-safe. */
public final class NodeStateReader {
    private static final ObjectType NODE = Schema.builtin().type("io.k8s.api.core.v1.Node");
    /** Limit on the total text size of the interned values. */
    private static final int SHARED_BYTES_MAX = 256 << 10;

    private final Cache<Object, Object> shared = Caches.withMaximumWeight(SHARED_BYTES_MAX,
            (key, value) -> value.toString().length());
    private final SharedParts<NodeResources> resources = new SharedParts<>(NODE,
            new FieldMask(NODE, List.of("status.capacity", "status.allocatable"), Map.of()), NodeResources::of);

    /** Returns the message about a Node for the process with the given shard. */
    public NodeInput.NodeSeen seen(ObjectBytes object, Shard shard) {
        ObjectView node = object.view(NODE);
        String name = object.name();
        NodeAddresses addresses = addresses(node, name);
        return new NodeInput.NodeSeen(name, addresses,
                shard.owns(name) ? read(node, name, addresses, resources.of(object)) : null);
    }

    /** Reads a decoded Node or a manifest. */
    NodeState read(JsonNode manifest) {
        ObjectView node = ObjectView.of(manifest);
        String name = node.at("metadata").at("name").text();
        return read(node, name, addresses(node, name), NodeResources.of(manifest));
    }

    private NodeState read(ObjectView node, String name, NodeAddresses addresses, NodeResources amounts) {
        ObjectView metadata = node.at("metadata");
        Map<String, String> labels = new HashMap<>();
        metadata.at("labels").entries((key, value) -> labels.put(share(key), shareUnless(name, value.text())));
        List<NodeView.Taint> taints = new ArrayList<>(0);
        for (ObjectView taint : node.at("spec").at("taints")) {
            taints.add(new NodeView.Taint(taint.at("key").text(), taint.at("value").text(), taint.at("effect").text()));
        }
        Map<String, String> conditions = new HashMap<>();
        long heartbeatMillis = 0;
        for (ObjectView condition : node.at("status").at("conditions")) {
            String type = condition.at("type").text();
            conditions.put(type, condition.at("status").text());
            if (type.equals(NodeHealth.READY)) {
                heartbeatMillis = millis(condition.at("lastHeartbeatTime"));
            }
        }
        ObjectView annotations = metadata.at("annotations");
        String version = metadata.at("resourceVersion").text();
        return new NodeState(name, metadata.at("uid").text(), version.isEmpty() ? 0 : Long.parseLong(version),
                millis(metadata.at("creationTimestamp")), SimulatedNodes.isMarked(node), Map.copyOf(labels),
                share(List.copyOf(taints)),
                share(new NodeState.Annotations(annotations.at(NodeOutage.ANNOTATION).text(),
                        annotations.at(NodeOutage.REBOOT_SECONDS).text(),
                        annotations.at(NodeState.START_SECONDS).text())),
                addresses, amounts, share(reported(node, conditions)), heartbeatMillis);
    }

    private static NodeState.Reported reported(ObjectView node, Map<String, String> conditions) {
        ObjectView status = node.at("status");
        ObjectView info = status.at("nodeInfo");
        Set<String> present = new HashSet<>();
        for (String field : NodeStatus.INFO_FIELDS) {
            if (!info.at(field).text().isEmpty()) {
                present.add(field);
            }
        }
        return new NodeState.Reported(conditions, SimulatedNodes.hasSimulatedStatus(node),
                (int) status.at("daemonEndpoints").at("kubeletEndpoint").at("Port").integer(), present,
                info.at("operatingSystem").text(), info.at("architecture").text(), info.at("kubeletVersion").text(),
                NodeStatus.versionOrigin(node.at("metadata"), info),
                texts(status.at("declaredFeatures")),
                status.at("phase").text().equals("Pending"));
    }

    private NodeAddresses addresses(ObjectView node, String name) {
        List<NodeAddresses.Entry> entries = new ArrayList<>();
        for (ObjectView entry : node.at("status").at("addresses")) {
            String type = share(entry.at("type").text());
            String address = entry.at("address").text();
            entries.add(new NodeAddresses.Entry(type,
                    type.equals(NodeAddresses.INTERNAL_IP) ? address : shareUnless(name, address)));
        }
        List<String> replaced = podRanges(node.at("metadata").at("annotations").at(NodeAddresses.POD_RANGES).text());
        return new NodeAddresses(replaced.isEmpty() ? texts(node.at("spec").at("podCIDRs")) : replaced,
                List.copyOf(entries));
    }

    /** Splits a list of CIDRs with at most one per IP family. Returns none if the text is anything else. */
    private static List<String> podRanges(String text) {
        List<String> ranges = text.isEmpty() ? List.of() : List.of(text.split(",", -1));
        boolean valid = ranges.stream().allMatch(range -> IpPrefix.tryParse(range) != null)
                && ranges.stream().map(range -> range.contains(":")).distinct().count() == ranges.size();
        return valid ? ranges : List.of();
    }

    private static List<String> texts(ObjectView list) {
        List<String> texts = new ArrayList<>();
        list.forEach(element -> texts.add(element.text()));
        return List.copyOf(texts);
    }

    private static long millis(ObjectView time) {
        Instant known = time.time();
        return known == null ? 0 : known.toEpochMilli();
    }

    /** Interns a text unless it is the node's name, which no other node has. */
    private String shareUnless(String name, String text) {
        return text.equals(name) ? name : share(text);
    }

    @SuppressWarnings("unchecked") // equal values have the same type
    private <T> T share(T value) {
        return (T) shared.get(value, first -> first);
    }
}
