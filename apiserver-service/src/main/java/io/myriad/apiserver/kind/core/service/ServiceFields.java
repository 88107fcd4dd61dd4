package io.myriad.apiserver.kind.core.service;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.validation.TreeComparison;

/**
 * Dependencies between the fields of a service: allocated values are kept when an update omits them, {@code
 * clusterIP} and {@code clusterIPs} are synchronized, and fields that a new type does not use are cleared.
 */
final class ServiceFields {
    static final String HEADLESS = "None";

    private ServiceFields() {}

    static boolean hasType(JsonNode spec, String... types) {
        return List.of(types).contains(spec.path("type").stringValue(""));
    }

    static boolean isHeadless(JsonNode spec) {
        return hasType(spec, "ClusterIP") && spec.path("clusterIP").stringValue("").equals(HEADLESS);
    }

    static boolean hasNodePorts(JsonNode spec) {
        return hasType(spec, "NodePort", "LoadBalancer");
    }

    static boolean hasHealthPort(JsonNode spec) {
        return hasType(spec, "LoadBalancer") && spec.path("externalTrafficPolicy").stringValue("").equals("Local");
    }

    static boolean isReachableFromOutside(JsonNode spec) {
        return hasNodePorts(spec) || hasType(spec, "ClusterIP") && !spec.path("externalIPs").isEmpty();
    }

    /** Initializes the dependent fields of a new Service. */
    static void complete(ObjectNode service, ServiceFamilies families) {
        ObjectNode spec = Defaults.object(service, "spec");
        String address = spec.path("clusterIP").stringValue("");
        if (!address.isEmpty() && spec.path("clusterIPs").isEmpty()) {
            spec.putArray("clusterIPs").add(address);
        }
        families.complete(service, MissingNode.getInstance());
        dropTrafficPolicy(spec);
    }

    /** Initializes the dependent fields of an updated Service from the old spec. */
    static void complete(ObjectNode service, JsonNode before, ServiceFamilies families) {
        ObjectNode spec = Defaults.object(service, "spec");
        keepAllocated(spec, before);
        addresses(spec, before);
        families.complete(service, before);
        dropTrafficPolicy(spec);
        dropUnused(spec, before);
    }

    private static void dropTrafficPolicy(ObjectNode spec) {
        if (hasType(spec, "ExternalName")) {
            // An ExternalName Service has no cluster-internal traffic.
            spec.remove("internalTrafficPolicy");
        }
    }

    private static void keepAllocated(ObjectNode spec, JsonNode before) {
        if (!hasType(spec, "ExternalName") && !hasType(before, "ExternalName")) {
            if (spec.path("clusterIP").stringValue("").isEmpty()) {
                Defaults.keep(spec, before, "clusterIP");
            }
            if (spec.path("clusterIPs").isEmpty()) {
                Defaults.keep(spec, before, "clusterIPs");
            }
        }
        if (hasNodePorts(spec) && hasNodePorts(before)) {
            keepNodePorts(spec, before);
        }
        if (hasHealthPort(spec) && hasHealthPort(before) && spec.path("healthCheckNodePort").intValue(0) == 0) {
            Defaults.keep(spec, before, "healthCheckNodePort");
        }
    }

    /** Restores omitted node ports by port name, unless another port now uses the number. */
    private static void keepNodePorts(ObjectNode spec, JsonNode before) {
        Set<Integer> used = nodePorts(spec);
        Map<String, JsonNode> known = new HashMap<>();
        for (JsonNode port : before.path("ports")) {
            if (port.path("nodePort").intValue(0) != 0 && !used.contains(port.path("nodePort").intValue())) {
                known.put(port.path("name").stringValue(""), port.path("nodePort"));
            }
        }
        for (JsonNode port : spec.path("ports")) {
            JsonNode number = known.get(port.path("name").stringValue(""));
            if (number != null && port instanceof ObjectNode object && port.path("nodePort").intValue(0) == 0) {
                object.set("nodePort", number);
            }
        }
    }

    private static Set<Integer> nodePorts(JsonNode spec) {
        Set<Integer> numbers = new HashSet<>();
        for (JsonNode port : spec.path("ports")) {
            numbers.add(port.path("nodePort").intValue(0));
        }
        numbers.remove(0);
        return numbers;
    }

    /** Synchronizes {@code clusterIP} and {@code clusterIPs} when an update changes only one of them. */
    private static void addresses(ObjectNode spec, JsonNode before) {
        boolean changed = !TreeComparison.same(spec.path("clusterIP"), before.path("clusterIP"));
        if (!changed && spec.path("clusterIPs").isEmpty()) {
            Defaults.keep(spec, before, "clusterIPs");
        } else if (changed && TreeComparison.same(spec.path("clusterIPs"), before.path("clusterIPs"))) {
            String address = spec.path("clusterIP").stringValue("");
            spec.remove("clusterIPs");
            if (!address.isEmpty()) {
                spec.putArray("clusterIPs").add(address);
            }
        }
    }

    /** Clears the fields that the new Service type does not use, unless the client also changed them. */
    private static void dropUnused(ObjectNode spec, JsonNode before) {
        if (!hasType(before, "ExternalName") && hasType(spec, "ExternalName")) {
            if (TreeComparison.same(spec.path("clusterIP"), before.path("clusterIP"))
                    && TreeComparison.same(spec.path("clusterIPs"), before.path("clusterIPs"))) {
                spec.remove(List.of("clusterIP", "clusterIPs"));
            }
            dropUnchanged(spec, before, "ipFamilies");
            dropUnchanged(spec, before, "ipFamilyPolicy");
        }
        if (hasNodePorts(before) && !hasNodePorts(spec) && nodePorts(before).containsAll(nodePorts(spec))) {
            spec.path("ports").forEach(port -> ((ObjectNode) port).remove("nodePort"));
        }
        if (hasHealthPort(before) && !hasHealthPort(spec)) {
            dropUnchanged(spec, before, "healthCheckNodePort");
        }
        if (hasType(before, "LoadBalancer") && !hasType(spec, "LoadBalancer")) {
            dropUnchanged(spec, before, "allocateLoadBalancerNodePorts");
            dropUnchanged(spec, before, "loadBalancerClass");
        }
        if (isReachableFromOutside(before) && !isReachableFromOutside(spec)) {
            dropUnchanged(spec, before, "externalTrafficPolicy");
        }
    }

    private static void dropUnchanged(ObjectNode spec, JsonNode before, String field) {
        if (spec.path(field).equals(before.path(field))) {
            spec.remove(field);
        }
    }
}
