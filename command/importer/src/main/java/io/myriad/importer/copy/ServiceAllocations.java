package io.myriad.importer.copy;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import io.myriad.apiserver.allocation.AddressObjects;
import io.myriad.apiserver.allocation.PortBitmap;
import io.myriad.apiserver.allocation.ServiceAllocation;
import io.myriad.local.cluster.ServiceRange;

/** Records the cluster IPs and node ports of the imported Services as allocated, so that new Services get others. */
final class ServiceAllocations {
    private static final int FIRST_NODE_PORT = 30_000;
    private static final int NODE_PORTS = 2_768;

    private ServiceAllocations() {}

    /** Adds the IPAddresses, and returns the store's entry for the node ports of the default range. */
    static Map<String, byte[]> reserve(CopiedObjects objects) {
        String apiServer = ServiceRange.DEFAULT.apiServerAddress().orElseThrow();
        Set<Integer> ports = new HashSet<>();
        objects.forEachTree("Service", (key, service) -> {
            ports.addAll(ServiceAllocation.nodePorts(service.path("spec")));
            ServiceAllocation.clusterIps(service.path("spec")).stream().filter(address -> !address.equals(apiServer))
                    .forEach(address -> objects.put(AddressObjects.manifest(address, key.namespace(), key.name())));
        });
        BigInteger taken = ports.stream().map(port -> port - FIRST_NODE_PORT)
                .filter(bit -> bit >= 0 && bit < NODE_PORTS)
                .reduce(BigInteger.ZERO, BigInteger::setBit, BigInteger::or);
        return Map.of(BuiltinKind.KEYS.root() + "ranges/servicenodeports",
                PortBitmap.encode(FIRST_NODE_PORT, NODE_PORTS, taken));
    }
}
