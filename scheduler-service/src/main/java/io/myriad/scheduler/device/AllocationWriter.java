package io.myriad.scheduler.device;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.scheduler.model.Node;

/** Builds a claim's {@code status.allocation} from its allocated devices. */
final class AllocationWriter {
    private final DeviceClaim claim;
    private final Map<String, DeviceClass> classes;
    private final Node node;

    AllocationWriter(DeviceClaim claim, Map<String, DeviceClass> classes, Node node) {
        this.claim = claim;
        this.classes = classes;
        this.node = node;
    }

    ObjectNode write(List<Search.Grant> grants) {
        ObjectNode allocation = JsonNodes.FACTORY.objectNode();
        ObjectNode devices = allocation.putObject("devices");
        ArrayNode results = devices.putArray("results");
        Map<DeviceClaim.Request, DeviceClaim.Alternative> chosen = new LinkedHashMap<>();
        for (Search.Grant grant : grants) {
            DeviceClaim.Request request = claim.requests().get(grant.task().request());
            chosen.put(request, grant.task().asked());
            results.add(result(request, grant));
        }
        ArrayNode config = config(chosen);
        if (!config.isEmpty()) {
            devices.set("config", config);
        }
        JsonNode nodes = nodes(grants);
        if (nodes != null) {
            allocation.set("nodeSelector", nodes);
        }
        return allocation;
    }

    private static ObjectNode result(DeviceClaim.Request request, Search.Grant grant) {
        DeviceClaim.Alternative asked = grant.task().asked();
        Device device = grant.device();
        ObjectNode result = JsonNodes.FACTORY.objectNode().put("request", request.nameOf(asked))
                .put("driver", device.id.driver()).put("pool", device.id.pool()).put("device", device.id.name());
        if (asked.adminAccess()) {
            result.put("adminAccess", true);
        }
        if (!asked.given().isEmpty()) {
            result.set("tolerations", asked.given());
        }
        if (!device.bindingConditions.isEmpty()) {
            device.bindingConditions.forEach(result.putArray("bindingConditions")::add);
        }
        if (!device.bindingFailureConditions.isEmpty()) {
            device.bindingFailureConditions.forEach(result.putArray("bindingFailureConditions")::add);
        }
        if (grant.consumed() != null) {
            result.put("shareID", grant.shareId());
            if (!grant.consumed().isEmpty()) {
                ObjectNode consumed = result.putObject("consumedCapacity");
                grant.consumed().forEach((name, amount) -> consumed.put(name, amount.canonical()));
            }
        }
        return result;
    }

    // ---- configuration

    /**
     * Returns the device configuration: that of the classes, then that of the claim. An entry without request names
     * applies to all requests.
     */
    private ArrayNode config(Map<DeviceClaim.Request, DeviceClaim.Alternative> chosen) {
        ArrayNode config = JsonNodes.FACTORY.arrayNode();
        Map<String, Set<String>> users = new LinkedHashMap<>();
        chosen.forEach((request, asked) -> users.computeIfAbsent(asked.className(), any -> new LinkedHashSet<>())
                .add(request.nameOf(asked)));
        users.forEach((className, requests) -> {
            DeviceClass type = classes.get(className);
            if (type != null) {
                type.config().forEach(one -> config.add(config("FromClass", requests, one, chosen)));
            }
        });
        for (JsonNode one : claim.config()) {
            Set<String> requests = new LinkedHashSet<>(Device.strings(one.path("requests")));
            if (requests.isEmpty() || chosen.entrySet().stream()
                    .anyMatch(choice -> isFor(requests, choice.getKey(), choice.getValue()))) {
                config.add(config("FromClaim", requests, one, chosen));
            }
        }
        return config;
    }

    private static ObjectNode config(String source, Set<String> requests, JsonNode given,
            Map<DeviceClaim.Request, DeviceClaim.Alternative> chosen) {
        ObjectNode config = JsonNodes.FACTORY.objectNode().put("source", source);
        boolean forAll = chosen.entrySet().stream()
                .allMatch(choice -> isFor(requests, choice.getKey(), choice.getValue()));
        if (!requests.isEmpty() && !forAll) {
            requests.forEach(config.putArray("requests")::add);
        }
        given.forEachEntry((field, value) -> {
            if (!field.equals("requests")) {
                config.set(field, value);
            }
        });
        return config;
    }

    private static boolean isFor(Set<String> requests, DeviceClaim.Request request, DeviceClaim.Alternative asked) {
        return requests.contains(request.name()) || requests.contains(request.nameOf(asked));
    }

    // ---- nodes

    /** Returns the node selector for the nodes that can use all the devices, or null if every node can. */
    private @Nullable JsonNode nodes(List<Search.Grant> grants) {
        ObjectNode selector = JsonNodes.FACTORY.objectNode();
        ObjectNode term = selector.putArray("nodeSelectorTerms").addObject();
        for (Search.Grant grant : grants) {
            DeviceNodeSelection nodes = grant.slice().nodesPerDevice ? grant.device().nodes : grant.slice().nodes;
            if (!nodes.name().isEmpty() || grant.device().bindsToNode) {
                term.removeAll();
                term.putArray("matchFields").addObject().put("key", "metadata.name").put("operator", "In")
                        .putArray("values").add(node.name());
                return selector;
            }
            JsonNode more = nodes.selector() == null
                    ? term.missingNode()
                    : nodes.selector().path("nodeSelectorTerms").path(0);
            add(term, more, "matchFields");
            add(term, more, "matchExpressions");
        }
        return term.isEmpty() ? null : selector;
    }

    /** Adds requirements to a term, skipping duplicates. */
    private static void add(ObjectNode term, JsonNode more, String field) {
        for (JsonNode requirement : more.path(field)) {
            ArrayNode known = term.withArray(field);
            if (known.valueStream().noneMatch(other -> isSame(other, requirement))) {
                known.add(requirement);
            }
        }
    }

    private static boolean isSame(JsonNode one, JsonNode other) {
        return one.path("key").equals(other.path("key")) && one.path("operator").equals(other.path("operator"))
                && new HashSet<>(Device.strings(one.path("values")))
                        .equals(new HashSet<>(Device.strings(other.path("values"))));
    }
}
