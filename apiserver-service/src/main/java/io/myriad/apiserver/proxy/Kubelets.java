package io.myriad.apiserver.proxy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.client.ConnectionErrors;
import io.myriad.apiserver.client.SimulatedPods;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.model.simulation.NodeOutage;
import io.myriad.model.simulation.SimulatedNodes;

/**
 * Resolves the kubelet of a node. That of a real node is at an address in the node's status. That of a simulated node is
 * the simulator process that holds its Lease: the status may come from a manifest and name real machines. Thread-safe;
 * may block on DNS.
 */
public final class Kubelets {
    /** Tells the server of simulated nodes which node the request was authorized for. Real kubelets ignore it. */
    public static final String NODE_HEADER = "Myriad-Node";

    private static final GroupVersionResource NODES = new GroupVersionResource("", "v1", "nodes");
    private static final int DEFAULT_PORT = 10250;
    /** Where simulators that do not annotate Leases name their host. */
    private static final List<String> SIMULATED_ADDRESS_TYPES = List.of("InternalDNS");
    private static final Pattern HOST_AND_PORT = Pattern.compile("\\[?([-\\w.:]+)]?:(\\d{1,5})");
    /** A node lists this gate in {@code status.declaredFeatures} if its kubelet serves all streams over WebSockets. */
    private static final Feature WEB_SOCKETS = Feature.EXTEND_WEB_SOCKETS_TO_KUBELET;

    /**
     * The kubelet of a node.
     *
     * @param webSockets false if newer protocols over WebSockets have to be translated to SPDY
     */
    public record Kubelet(String node, Backend backend, boolean webSockets) {
        /** Returns the route of a request to this kubelet. */
        public Route route(RequestTarget target) {
            return new Route(backend, target, new DefaultHttpHeaders().set(NODE_HEADER, node));
        }
    }

    private record Endpoint(String host, int port) {}

    private final ObjectLookup lookup;
    private final Features features;
    private final SimulatedPods simulation;
    private final KubeletClientConfig config;
    /**
     * TLS contexts by whether certificates are verified. Created lazily, as most servers never connect to a kubelet.
     */
    private final Map<Boolean, SSLContext> contexts = new HashMap<>();

    public Kubelets(ObjectLookup lookup, KubeletClientConfig config, Features features) {
        this.lookup = lookup;
        this.features = features;
        this.simulation = new SimulatedPods(lookup);
        this.config = config;
    }

    /**
     * Returns the kubelet for a request whose path the API server chooses, such as pod logs.
     *
     * @param verified whether its certificate is verified, if a kubelet CA is configured
     */
    public Kubelet of(String node, boolean verified) {
        return find(node, verified, false);
    }

    /**
     * Returns the kubelet for {@code nodes/proxy}, where the client chooses the path. The default port also names the
     * kubelet of a simulated node, because tools assume it.
     *
     * @throws StatusException 400 for a port other than the kubelet's, or a disallowed address
     */
    public Kubelet proxied(ProxyName requested) {
        Kubelet kubelet = find(requested.name(), true, true);
        int port = requested.portNumber();
        if (!requested.port().isEmpty() && port != kubelet.backend.address().getPort()
                && !(port == DEFAULT_PORT && simulation.isSimulated(requested.name()))) {
            throw new StatusException(
                    Status.badRequest(
                            "port " + requested.port() + " of node " + requested.name() + " is not its kubelet's"));
        }
        return kubelet;
    }

    private Kubelet find(String name, boolean verified, boolean proxied) {
        ObjectNode node = lookup.cached(NODES, "", name);
        if (node == null) {
            throw new StatusException(Status.notFound("nodes", name));
        }
        boolean simulated = simulation.isSimulated(node);
        JsonNode status = node.path("status");
        Endpoint endpoint = simulated ? simulator(name, node) : inStatus(name, status, config.addressTypes());
        if (endpoint == null) {
            throw simulated
                    ? new StatusException(Status.badRequest("the kubelet of simulated node " + name
                            + " serves no requests: the nodes were started without --secure-port or --advertise-address"))
                    : unreachable(name, "no preferred addresses found; known addresses: []");
        }
        String host = endpoint.host;
        int port = endpoint.port;
        boolean webSockets = simulated
                || (features.isEnabled(WEB_SOCKETS) && status.path("declaredFeatures").valueStream()
                        .anyMatch(feature -> feature.asString("").equals(WEB_SOCKETS.gate())));
        try {
            // Resolve the name only once, so that the address that was checked is the one connected to.
            InetAddress[] addresses = InetAddress.getAllByName(host);
            if ((proxied || simulated)
                    && !Arrays.stream(addresses).allMatch(one -> ProxyAddresses.isKubelet(one, simulated))) {
                throw ProxyAddresses.notAllowed();
            }
            InetSocketAddress address = new InetSocketAddress(addresses[0],
                    ProxyName.isPort(port) ? port : DEFAULT_PORT);
            return new Kubelet(name, new Backend(address, host, tls(verified), config.timeout()), webSockets);
        } catch (UnknownHostException e) {
            throw proxied
                    ? new StatusException(Status.badRequest("lookup " + host + ": no such host"))
                    : unreachable(host, ConnectionErrors.reason(e));
        } catch (IOException e) {
            throw unreachable(host, e.getMessage() == null ? e.toString() : e.getMessage());
        }
    }

    /** Returns the kubelet API of the process that simulates a node, or null if it serves none. */
    private @Nullable Endpoint simulator(String name, JsonNode node) {
        if (SimulatedPods.isDown(node)) {
            throw unreachable(name, "the node is down (annotation " + NodeOutage.ANNOTATION + ")");
        }
        JsonNode lease = simulation.lease(node);
        JsonNode annotations = lease.path("metadata").path("annotations");
        if (annotations.has(SimulatedNodes.SIMULATOR)) {
            Matcher endpoint = HOST_AND_PORT.matcher(annotations.path(SimulatedNodes.KUBELET_ENDPOINT).asString(""));
            return endpoint.matches() ? new Endpoint(endpoint.group(1), Integer.parseInt(endpoint.group(2))) : null;
        }
        ObjectView view = ObjectView.of(node);
        if (!SimulatedNodes.hasSimulatedStatus(view) || lease.isMissingNode() && SimulatedNodes.isMarked(view)) {
            throw unreachable(name, "no simulator runs this node yet");
        }
        return inStatus(name, node.path("status"), SIMULATED_ADDRESS_TYPES);
    }

    private static @Nullable Endpoint inStatus(String name, JsonNode status, List<String> addressTypes) {
        for (String type : addressTypes) {
            for (JsonNode address : status.path("addresses")) {
                if (address.path("type").asString("").equals(type)) {
                    String host = address.path("address").asString("");
                    if (!host.matches("[-\\w.:]+")) {
                        throw unreachable(name, "invalid address " + host);
                    }
                    return new Endpoint(host,
                            status.path("daemonEndpoints").path("kubeletEndpoint").path("Port").intValue(0));
                }
            }
        }
        return null;
    }

    private synchronized SSLContext tls(boolean verified) throws IOException {
        SSLContext context = contexts.get(verified);
        if (context == null) {
            context = config.tls(verified);
            contexts.put(verified, context);
        }
        return context;
    }

    /** Returns the error for an unreachable kubelet. */
    public static StatusException unreachable(String where, String reason) {
        return new StatusException(Status.internal("error dialing backend " + where + ": " + reason));
    }
}
