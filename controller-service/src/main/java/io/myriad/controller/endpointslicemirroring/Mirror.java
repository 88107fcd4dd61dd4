package io.myriad.controller.endpointslicemirroring;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Cidr;
import io.myriad.api.value.Names;

/**
 * The changes that mirror Endpoints to EndpointSlices, with one slice per port set and address family.
 *
 * @param create the slices to create
 * @param update the slices to update
 * @param delete the names of the slices to delete
 * @param invalid the number of invalid addresses
 * @param skipped the number of addresses not mirrored, including the invalid ones
 */
record Mirror(List<ObjectNode> create, List<ObjectNode> update, List<String> delete, int invalid, int skipped) {
    static final String MANAGER = "endpointslicemirroring-controller.k8s.io";
    static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";
    static final String SERVICE_NAME = "kubernetes.io/service-name";
    private static final JsonNode MISSING = JsonNodes.FACTORY.missingNode();
    private static final Set<String> KEPT = Set.of("name", "generateName", "resourceVersion");
    private static final Set<String> OWN_ANNOTATIONS = Set.of("endpoints.kubernetes.io/last-change-trigger-time",
            "kubectl.kubernetes.io/last-applied-configuration");

    /** The address family and sorted ports that the endpoints of a slice share. */
    private record Group(String family, List<JsonNode> ports) {}

    /** An IP address in Endpoints, and the UID of its target. */
    private record Address(String ip, String uid) {}

    /**
     * @param endpoints the Endpoints to mirror
     * @param slices their existing mirrored slices
     * @param endpointsMax the maximum number of endpoints per slice
     */
    static Mirror of(ObjectNode endpoints, Collection<ObjectNode> slices, int endpointsMax) {
        int invalid = 0;
        int skipped = 0;
        Map<Group, List<ObjectNode>> wanted = new LinkedHashMap<>();
        Map<Address, JsonNode> addresses = new HashMap<>();
        for (Map.Entry<List<JsonNode>, Map<Address, Boolean>> subset : subsets(endpoints, addresses).entrySet()) {
            int taken = 0;
            for (boolean ready : new boolean[]{true, false}) {
                for (Map.Entry<Address, Boolean> one : subset.getValue().entrySet()) {
                    if (one.getValue() != ready) {
                        continue;
                    }
                    ObjectNode endpoint = taken < endpointsMax
                            ? endpoint(addresses.getOrDefault(one.getKey(), MISSING), ready)
                            : null;
                    if (endpoint == null) {
                        invalid += taken < endpointsMax ? 1 : 0;
                        skipped++;
                    } else {
                        taken++;
                        String family = endpoint.path("addresses").path(0).asString().contains(":") ? "IPv6" : "IPv4";
                        wanted.computeIfAbsent(new Group(family, subset.getKey()), any -> new ArrayList<>())
                                .add(endpoint);
                    }
                }
            }
        }
        Mirror mirror = new Mirror(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), invalid, skipped);
        mirror.plan(endpoints, wanted, slices);
        return mirror;
    }

    /**
     * Groups addresses by port set, with their readiness. An address listed as both ready and not ready is not ready.
     */
    private static Map<List<JsonNode>, Map<Address, Boolean>> subsets(ObjectNode endpoints,
            Map<Address, JsonNode> addresses) {
        Map<JsonNode, Map<Address, Boolean>> byPort = new LinkedHashMap<>();
        for (JsonNode subset : endpoints.path("subsets")) {
            Collection<JsonNode> ports = subset.path("ports").isEmpty()
                    ? List.of(JsonNodes.FACTORY.nullNode())
                    : subset.path("ports").valueStream().<JsonNode>map(Mirror::port).toList();
            for (JsonNode port : ports) {
                Map<Address, Boolean> known = byPort.computeIfAbsent(port, any -> new LinkedHashMap<>());
                for (String list : List.of("addresses", "notReadyAddresses")) {
                    for (JsonNode one : subset.path(list)) {
                        Address address = new Address(one.path("ip").asString(""),
                                one.path("targetRef").path("uid").asString(""));
                        addresses.putIfAbsent(address, one);
                        known.merge(address, list.equals("addresses"), Boolean::logicalAnd);
                    }
                }
            }
        }
        Map<Map<Address, Boolean>, List<JsonNode>> portsOf = new LinkedHashMap<>();
        byPort.forEach((port, known) -> {
            List<JsonNode> ports = portsOf.computeIfAbsent(known, any -> new ArrayList<>());
            if (!port.isNull()) {
                ports.add(port);
            }
        });
        Map<List<JsonNode>, Map<Address, Boolean>> subsets = new LinkedHashMap<>();
        portsOf.forEach((known, ports) -> subsets.put(sorted(ports), known));
        return subsets;
    }

    private static List<JsonNode> sorted(Collection<JsonNode> ports) {
        return ports.stream().sorted(Comparator.comparing(JsonNode::toString)).toList();
    }

    private static ObjectNode port(JsonNode port) {
        ObjectNode copy = JsonNodes.FACTORY.objectNode().put("name", port.path("name").asString(""))
                .put("port", port.path("port").asInt(0)).put("protocol", port.path("protocol").asString("TCP"));
        if (port.has("appProtocol")) {
            copy.set("appProtocol", port.path("appProtocol"));
        }
        return copy;
    }

    /** Converts an address to a slice endpoint. Returns null if its IP is invalid. */
    private static @Nullable ObjectNode endpoint(JsonNode address, boolean ready) {
        ObjectNode endpoint = JsonNodes.FACTORY.objectNode();
        try {
            endpoint.putArray("addresses").add(Cidr.ofAddress(address.path("ip").asString("")).address());
        } catch (IllegalArgumentException e) {
            return null;
        }
        endpoint.putObject("conditions").put("ready", ready);
        for (String field : List.of("hostname", "nodeName", "targetRef")) {
            if (address.has(field) && !address.path(field).asString("x").isEmpty()) {
                endpoint.set(field, address.path(field));
            }
        }
        return endpoint;
    }

    private void plan(ObjectNode endpoints, Map<Group, List<ObjectNode>> wanted, Collection<ObjectNode> slices) {
        Map<Group, ObjectNode> existing = new LinkedHashMap<>();
        List<ObjectNode> left = new ArrayList<>();
        for (ObjectNode slice : slices) {
            Group group = new Group(slice.path("addressType").asString(""),
                    sorted(slice.path("ports").valueStream().<JsonNode>map(Mirror::port).toList()));
            if (!wanted.containsKey(group) || existing.putIfAbsent(group, slice) != null) {
                left.add(slice);
            }
        }
        wanted.forEach((group, list) -> {
            ObjectNode slice = slice(endpoints, group, list);
            ObjectNode known = existing.get(group);
            if (known == null) {
                known = left.stream().filter(one -> one.path("addressType").asString("").equals(group.family))
                        .findFirst().orElse(null);
                left.remove(known);
            }
            if (known == null) {
                create.add(slice);
            } else if (!same(known, slice)) {
                ObjectNode metadata = (ObjectNode) slice.get("metadata");
                metadata.remove("generateName");
                known.path("metadata").properties().stream().filter(field -> KEPT.contains(field.getKey()))
                        .forEach(field -> metadata.set(field.getKey(), field.getValue()));
                update.add(slice);
            }
        });
        left.forEach(slice -> delete.add(slice.path("metadata").path("name").asString("")));
    }

    private static ObjectNode slice(ObjectNode endpoints, Group group, List<ObjectNode> list) {
        JsonNode source = endpoints.path("metadata");
        String name = source.path("name").asString("");
        ObjectNode slice = JsonNodes.FACTORY.objectNode().put("apiVersion", "discovery.k8s.io/v1").put("kind",
                "EndpointSlice");
        ObjectNode metadata = slice.putObject("metadata").put("generateName",
                Names.dns1123Subdomain(name + "-a").isEmpty() ? name + "-" : name);
        ObjectNode labels = metadata.putObject("labels");
        source.path("labels").properties().forEach(label -> labels.set(label.getKey(), label.getValue()));
        labels.put(SERVICE_NAME, name).put(MANAGED_BY, MANAGER);
        ObjectNode annotations = metadata.putObject("annotations");
        source.path("annotations").properties().stream().filter(one -> !OWN_ANNOTATIONS.contains(one.getKey()))
                .forEach(one -> annotations.set(one.getKey(), one.getValue()));
        metadata.putArray("ownerReferences").addObject().put("apiVersion", "v1").put("kind", "Endpoints")
                .put("name", name).put("uid", source.path("uid").asString("")).put("controller", true)
                .put("blockOwnerDeletion", true);
        slice.put("addressType", group.family);
        ArrayNode ports = slice.putArray("ports");
        group.ports.forEach(ports::add);
        ArrayNode all = slice.putArray("endpoints");
        list.forEach(all::add);
        return slice;
    }

    private static boolean same(ObjectNode known, ObjectNode slice) {
        JsonNode before = known.path("metadata");
        JsonNode now = slice.path("metadata");
        return texts(before.path("labels")).equals(texts(now.path("labels")))
                && texts(before.path("annotations")).equals(texts(now.path("annotations")))
                && before.path("ownerReferences").path(0).path("uid")
                        .equals(now.path("ownerReferences").path(0).path("uid"))
                && sorted(known.path("ports").valueStream().<JsonNode>map(Mirror::port).toList())
                        .equals(sorted(slice.path("ports").valueStream().toList()))
                && endpoints(known).equals(endpoints(slice));
    }

    private static Map<String, String> texts(JsonNode object) {
        Map<String, String> texts = new TreeMap<>();
        object.properties().forEach(entry -> texts.put(entry.getKey(), entry.getValue().asString("")));
        return texts;
    }

    /** Returns a slice's endpoints for comparison, without the targets' resource versions, which change often. */
    private static Set<JsonNode> endpoints(ObjectNode slice) {
        Set<JsonNode> endpoints = new HashSet<>();
        for (JsonNode endpoint : slice.path("endpoints")) {
            ObjectNode copy = (ObjectNode) endpoint.deepCopy();
            if (copy.get("targetRef") instanceof ObjectNode target) {
                target.remove("resourceVersion");
            }
            endpoints.add(copy);
        }
        return endpoints;
    }
}
