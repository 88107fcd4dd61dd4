package io.myriad.apiserver.allocation;

import java.net.InetAddress;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.IpAddresses;
/**
 * The cluster IPs and node ports of a stored Service.
 *
 * @param clusterIps the addresses by their canonical form
 */
record ServiceSummary(String namespace, String name, String uid, Map<String, InetAddress> clusterIps,
        Set<Integer> nodePorts) {

    static ServiceSummary of(JsonNode service) {
        JsonNode metadata = service.path("metadata");
        return new ServiceSummary(metadata.path("namespace").asString(""), metadata.path("name").asString(""),
                metadata.path("uid").asString(""),
                ServiceAllocation.clusterIps(service.path("spec")).stream().distinct()
                        .collect(Collectors.toUnmodifiableMap(address -> address, IpAddresses::parse)),
                Set.copyOf(ServiceAllocation.nodePorts(service.path("spec"))));
    }

    RepairEvents.Subject subject() {
        return new RepairEvents.Subject("v1", "Service", namespace, name, uid);
    }
}
