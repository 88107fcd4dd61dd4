package io.myriad.apiserver.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.storage.ObjectLookup;

/**
 * Resolves a service to a ready endpoint. Cluster IPs cannot be used, because this process has no route to them.
 * Addresses of simulated pods are never returned.
 */
public final class ServiceAddresses {
    private static final GroupVersionResource SERVICES = new GroupVersionResource("", "v1", "services");
    private static final GroupVersionResource SLICES = new GroupVersionResource("discovery.k8s.io", "v1",
            "endpointslices");
    private static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");
    private static final String OWNER = "kubernetes.io/service-name";

    private record Ready(InetSocketAddress address, String pod, String node) {}

    private final ObjectLookup lookup;
    private final SimulatedPods simulated;
    private final RandomGenerator random;

    /** @param random picks one of several endpoints */
    public ServiceAddresses(ObjectLookup lookup, RandomGenerator random) {
        this.lookup = lookup;
        this.simulated = new SimulatedPods(lookup);
        this.random = random;
    }

    /**
     * Resolves a Service to a ready endpoint or its external name.
     *
     * @throws IOException if it has no endpoints, or all of them are simulated pods
     */
    public InetSocketAddress find(Endpoint.Service wanted) throws IOException {
        ObjectNode service = lookup.cached(SERVICES, wanted.namespace(), wanted.name());
        if (service == null) {
            throw new IOException("service \"" + wanted.name() + "\" not found");
        }
        JsonNode spec = service.path("spec");
        if (spec.path("type").asString("").equals("ExternalName")) {
            return real(new InetSocketAddress(spec.path("externalName").asString(""), wanted.port()));
        }
        String port = null;
        for (JsonNode candidate : spec.path("ports")) {
            if (candidate.path("port").intValue(0) == wanted.port()) {
                port = candidate.path("name").asString("");
            }
        }
        if (port == null) {
            throw new IOException("service \"" + wanted.name() + "\" has no port " + wanted.port());
        }
        List<Ready> ready = ready(wanted, port);
        if (ready.isEmpty()) {
            throw new IOException("no endpoints available for service \"" + wanted.name() + "\"");
        }
        List<Ready> real = ready.stream().filter(endpoint -> !isSimulated(wanted.namespace(), endpoint)).toList();
        if (real.isEmpty()) {
            throw new IOException(SimulatedPods.explanation(ready.getFirst().pod, ready.getFirst().node));
        }
        Ready chosen = real.get(random.nextInt(real.size()));
        return chosen.node.isEmpty() ? real(chosen.address) : chosen.address;
    }

    /**
     * Returns the IP address in a URL, or null if its host is a name.
     *
     * @throws IOException if the address belongs to a simulated pod
     */
    public @Nullable InetSocketAddress literal(URI url) throws IOException {
        String host = url.getHost();
        String bare = host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
        try {
            return real(new InetSocketAddress(InetAddress.ofLiteral(bare), url.getPort() < 0 ? 443 : url.getPort()));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private boolean isSimulated(String namespace, Ready endpoint) {
        if (simulated.isSimulated(endpoint.node)) {
            return true;
        }
        ObjectNode pod = endpoint.pod.isEmpty() ? null : lookup.cached(PODS, namespace, endpoint.pod);
        return pod != null && simulated.isSimulatedPod(pod);
    }

    private InetSocketAddress real(InetSocketAddress address) throws IOException {
        String reason = address.getAddress() == null ? null : simulated.explanation(address.getAddress());
        if (reason != null) {
            throw new IOException(reason);
        }
        return address;
    }

    private List<Ready> ready(Endpoint.Service wanted, String portName) {
        List<Ready> found = new ArrayList<>();
        for (ObjectNode slice : lookup.selectReadable(SLICES, wanted.namespace(), "", "")) {
            if (!slice.path("metadata").path("labels").path(OWNER).asString("").equals(wanted.name())) {
                continue;
            }
            for (JsonNode port : slice.path("ports")) {
                if (!port.path("name").asString("").equals(portName)) {
                    continue;
                }
                for (JsonNode endpoint : slice.path("endpoints")) {
                    if (endpoint.path("conditions").path("ready").booleanValue(true)) {
                        endpoint.path("addresses").forEach(address -> found.add(new Ready(
                                new InetSocketAddress(address.asString(""), port.path("port").intValue(0)),
                                endpoint.path("targetRef").path("name").asString(""),
                                endpoint.path("nodeName").asString(""))));
                    }
                }
            }
        }
        return found;
    }
}
