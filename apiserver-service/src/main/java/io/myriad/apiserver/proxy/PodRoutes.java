package io.myriad.apiserver.proxy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

import io.netty.handler.codec.http.EmptyHttpHeaders;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.apiserver.client.ConnectionErrors;
import io.myriad.apiserver.client.SimulatedPods;
import io.myriad.apiserver.client.TlsContexts;
import io.myriad.apiserver.storage.ObjectLookup;

/**
 * Finds the routes of {@code pods/proxy} and {@code services/proxy}. Nothing listens at the address of a simulated pod,
 * so its kubelet answers for it. Thread-safe.
 */
public final class PodRoutes {
    private static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");
    private static final GroupVersionResource SERVICES = new GroupVersionResource("", "v1", "services");
    private static final GroupVersionResource SLICES = new GroupVersionResource("discovery.k8s.io", "v1",
            "endpointslices");
    /** As in kube-apiserver, a pod's certificate is not verified, and pods get no client certificate. */
    private static final TlsContexts.Server ANY = new TlsContexts.Server("", "", false);

    /** A port of a pod. The address is null for a simulated pod, and the port 0 for the scheme's default. */
    private record PodPort(ObjectNode pod, @Nullable InetAddress address, int port) {}

    private final ObjectLookup lookup;
    private final Kubelets kubelets;
    private final SimulatedPods simulated;
    private final RandomGenerator random;
    private final TlsContexts contexts = new TlsContexts(null);

    /** @param random picks one of a Service's endpoints */
    public PodRoutes(ObjectLookup lookup, Kubelets kubelets, RandomGenerator random) {
        this.lookup = lookup;
        this.kubelets = kubelets;
        this.simulated = new SimulatedPods(lookup);
        this.random = random;
    }

    /** Returns the route to a pod; without a port, to the first one that its containers declare. */
    public Route pod(String namespace, ProxyName requested, RequestTarget target) {
        ObjectNode pod = lookup.current(PODS, namespace, requested.name());
        if (pod == null) {
            throw new StatusException(Status.notFound("pods", requested.name()));
        }
        int port = requested.portNumber();
        for (JsonNode container : pod.path("spec").path("containers")) {
            if (port == 0) {
                port = container.path("ports").path(0).path("containerPort").intValue(0);
            }
        }
        PodPort found = at(pod, pod.path("status").path("podIP").asString(""), port);
        if (found == null) {
            throw ProxyAddresses.notAllowed();
        }
        return route(found, requested.secure(), target);
    }

    /** Returns the route to one of a Service's ready pods. */
    public Route service(String namespace, ProxyName requested, RequestTarget target) {
        String portName = portName(namespace, requested);
        List<PodPort> ready = new ArrayList<>();
        for (ObjectNode slice : lookup.selectReadable(SLICES, namespace, "", "")) {
            if (slice.path("metadata").path("labels").path("kubernetes.io/service-name").asString("")
                    .equals(requested.name())) {
                for (JsonNode port : slice.path("ports")) {
                    int number = port.path("port").intValue(0);
                    if (port.path("name").asString("").equals(portName) && ProxyName.isPort(number)) {
                        addReady(namespace, slice, number, ready);
                    }
                }
            }
        }
        if (ready.isEmpty()) {
            throw unavailable("no endpoints available for service \"" + requested.name() + "\"");
        }
        return route(ready.get(random.nextInt(ready.size())), requested.secure(), target);
    }

    private String portName(String namespace, ProxyName requested) {
        if (!requested.port().matches("[0-9]+")) {
            return requested.port();
        }
        ObjectNode service = lookup.cached(SERVICES, namespace, requested.name());
        if (service == null) {
            throw new StatusException(Status.notFound("services", requested.name()));
        }
        return service.path("spec").path("ports").valueStream()
                .filter(port -> port.path("port").intValue(-1) == requested.portNumber()).findFirst()
                .map(port -> port.path("name").asString("")).orElseThrow(() -> unavailable(
                        "no service port " + requested.port() + " found for service \"" + requested.name() + "\""));
    }

    /**
     * Adds only endpoints that are pods of the namespace, because any writer of EndpointSlices can set arbitrary
     * addresses.
     */
    private void addReady(String namespace, ObjectNode slice, int port, List<PodPort> ready) {
        for (JsonNode endpoint : slice.path("endpoints")) {
            JsonNode reference = endpoint.path("targetRef");
            ObjectNode pod = reference.path("namespace").asString("").equals(namespace)
                    && endpoint.path("conditions").path("ready").booleanValue(true)
                            ? lookup.cached(PODS, namespace, reference.path("name").asString(""))
                            : null;
            PodPort found = pod == null ? null : at(pod, endpoint.path("addresses").path(0).asString(""), port);
            if (found != null) {
                ready.add(found);
            }
        }
    }

    /** Returns the port of a pod, or null if the address is not the pod's own or is not allowed. */
    private @Nullable PodPort at(ObjectNode pod, String address, int port) {
        if (simulated.isSimulatedPod(pod)) {
            return new PodPort(pod, null, port);
        }
        if (pod.path("status").path("podIPs").valueStream()
                .noneMatch(one -> one.path("ip").asString("").equals(address))) {
            return null;
        }
        try {
            InetAddress parsed = InetAddress.ofLiteral(address);
            return ProxyAddresses.isGlobalUnicast(parsed) ? new PodPort(pod, parsed, port) : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private Route route(PodPort found, boolean secure, RequestTarget target) {
        int port = found.port != 0 ? found.port : secure ? 443 : 80;
        InetAddress address = found.address;
        if (address == null) {
            JsonNode metadata = found.pod.path("metadata");
            return kubelets.of(found.pod.path("spec").path("nodeName").asString(""), true)
                    .route(RequestTarget.of("podProxy", metadata.path("namespace").asString(""),
                            metadata.path("name").asString(""), Integer.toString(port)).append(target));
        }
        try {
            return new Route(new Backend(new InetSocketAddress(address, port), address.getHostAddress(),
                    secure ? contexts.of(ANY) : null, Backend.CONNECT_TIMEOUT), target, EmptyHttpHeaders.INSTANCE);
        } catch (IOException e) {
            throw unavailable("error trying to reach service: " + ConnectionErrors.reason(e));
        }
    }

    private static StatusException unavailable(String message) {
        return new StatusException(Status.of(StatusReason.SERVICE_UNAVAILABLE, message));
    }
}
