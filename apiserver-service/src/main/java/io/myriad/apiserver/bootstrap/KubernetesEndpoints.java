package io.myriad.apiserver.bootstrap;

import java.util.Collection;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.storage.ObjectLookup;

/**
 * Writes the Endpoints and the EndpointSlice of the {@code kubernetes} Service.
 *
 * @param ipv6 whether the addresses are IPv6 addresses
 */
record KubernetesEndpoints(boolean ipv6, int port, ObjectLookup lookup, ObjectWriter writer) {
    private static final GroupVersionResource ENDPOINTS = new GroupVersionResource("", "v1", "endpoints");
    private static final GroupVersionResource SLICES = new GroupVersionResource("discovery.k8s.io", "v1",
            "endpointslices");
    private static final String NAMESPACE = "default";
    private static final String NAME = "kubernetes";

    void reconcile(Collection<String> servers) {
        write(ENDPOINTS, endpoints(servers), "subsets");
        write(SLICES, slice(servers), "endpoints");
    }

    private void write(GroupVersionResource resource, ObjectNode wanted, String content) {
        @Nullable
        ObjectNode existing = lookup.current(resource, NAMESPACE, NAME);
        if (existing == null) {
            writer.create(resource, NAMESPACE, wanted);
        } else if (!existing.path(content).equals(wanted.path(content))
                || !existing.path("ports").equals(wanted.path("ports"))) {
            wanted.withObjectProperty("metadata").set("resourceVersion",
                    existing.path("metadata").path("resourceVersion"));
            writer.update(resource, NAMESPACE, wanted);
        }
    }

    private static ObjectNode named(String apiVersion, String kind, String label, String value) {
        ObjectNode object = JsonNodes.FACTORY.objectNode().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("name", NAME).put("namespace", NAMESPACE).putObject("labels").put(label,
                value);
        return object;
    }

    private ObjectNode endpoints(Collection<String> servers) {
        ObjectNode object = named("v1", "Endpoints", "endpointslice.kubernetes.io/skip-mirror", "true");
        if (!servers.isEmpty()) {
            ObjectNode subset = object.putArray("subsets").addObject();
            var addresses = subset.putArray("addresses");
            servers.forEach(server -> addresses.addObject().put("ip", server));
            subset.putArray("ports").addObject().put("name", "https").put("port", port).put("protocol", "TCP");
        }
        return object;
    }

    private ObjectNode slice(Collection<String> servers) {
        ObjectNode object = named("discovery.k8s.io/v1", "EndpointSlice", "kubernetes.io/service-name", NAME);
        object.put("addressType", ipv6 ? "IPv6" : "IPv4");
        var endpoints = object.putArray("endpoints");
        for (String server : servers) {
            ObjectNode endpoint = endpoints.addObject();
            endpoint.putArray("addresses").add(server);
            endpoint.putObject("conditions").put("ready", true);
        }
        object.putArray("ports").addObject().put("name", "https").put("port", port).put("protocol", "TCP");
        return object;
    }
}
