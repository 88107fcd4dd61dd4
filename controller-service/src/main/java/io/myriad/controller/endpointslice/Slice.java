package io.myriad.controller.endpointslice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.controller.model.CachedObject;

/**
 * An existing or desired EndpointSlice.
 *
 * @param name its name, or empty if it is yet to be created
 * @param group its address type and ports
 */
record Slice(String name, Group group, List<Endpoint> endpoints, Map<String, String> labels) {
    record Port(String name, int number, String protocol, String appProtocol) {}

    /**
     * The address type and ports that all endpoints of a slice share.
     *
     * @param addressType IPv4 or IPv6
     * @param ports the sorted ports
     */
    record Group(String addressType, List<Port> ports) {}

    static Slice read(CachedObject slice) {
        ObjectNode tree = slice.tree();
        List<Port> ports = new ArrayList<>();
        for (JsonNode port : tree.path("ports")) {
            ports.add(new Port(port.path("name").asString(""), port.path("port").asInt(0),
                    port.path("protocol").asString("TCP"), port.path("appProtocol").asString("")));
        }
        List<Endpoint> endpoints = new ArrayList<>(tree.path("endpoints").size());
        tree.path("endpoints").forEach(one -> endpoints.add(Endpoint.read(one)));
        return new Slice(slice.meta().name(), group(tree.path("addressType").asString(""), ports), endpoints,
                slice.meta().labels());
    }

    static Group group(String addressType, List<Port> ports) {
        return new Group(addressType, ports.stream().sorted(Comparator.comparing(Port::toString)).toList());
    }

    /** Writes endpoints, ports and labels into an object. */
    void fill(ObjectNode tree) {
        tree.put("addressType", group.addressType);
        ObjectNode labelTree = tree.withObject("metadata").putObject("labels");
        labels.forEach(labelTree::put);
        ArrayNode list = tree.putArray("endpoints");
        endpoints.forEach(endpoint -> list.add(endpoint.tree()));
        ArrayNode portList = JsonNodes.FACTORY.arrayNode();
        for (Port port : group.ports) {
            ObjectNode one = portList.addObject().put("name", port.name).put("protocol", port.protocol).put("port",
                    port.number);
            if (!port.appProtocol.isEmpty()) {
                one.put("appProtocol", port.appProtocol);
            }
        }
        tree.set("ports", portList);
    }
}
