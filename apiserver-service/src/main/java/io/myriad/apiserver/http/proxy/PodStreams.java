package io.myriad.apiserver.http.proxy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.call.WebSocketHandshake;
import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.apiserver.proxy.BackendRequest;
import io.myriad.apiserver.proxy.BackendResponse;
import io.myriad.apiserver.proxy.Exchange;
import io.myriad.apiserver.proxy.Kubelets;
import io.myriad.apiserver.proxy.RequestTarget;
import io.myriad.apiserver.proxy.Route;
import io.myriad.apiserver.storage.ObjectLookup;

/**
 * Serves the pod subresources that are proxied to the kubelet: {@code log}, {@code exec}, {@code attach} and
 * {@code portforward}. Kubelets speak the same streaming protocols as kubectl, except
 * {@linkplain SpdyTranslation older ones}.
 */
public final class PodStreams {
    private static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");
    private static final int MAX_ERROR_BYTES = 64 << 10;
    /** The fields of PodExecOptions, and the kubelet's query parameters for them. */
    private static final List<Map.Entry<String, String>> STREAMS = List.of(Map.entry("stdin", "input"),
            Map.entry("stdout", "output"), Map.entry("stderr", "error"), Map.entry("tty", "tty"));

    private final ObjectLookup lookup;
    private final ReverseProxy proxy;
    private final Kubelets kubelets;

    public PodStreams(ObjectLookup lookup, ReverseProxy proxy, Kubelets kubelets) {
        this.lookup = lookup;
        this.proxy = proxy;
        this.kubelets = kubelets;
    }

    public void log(HttpCall call, RequestInfo info) {
        PodLogs.check(call.query(), info.name());
        ObjectNode pod = pod(info);
        String container = container(call, pod, info.name());
        String node = pod.path("spec").path("nodeName").asString("");
        if (node.isEmpty()) {
            call.respond(204, new byte[0]);
            return;
        }
        Route route = kubelets.of(node, !call.query().flag("insecureSkipTLSVerifyBackend"))
                .route(RequestTarget.of("containerLogs", info.namespace(), info.name(), container)
                        .withQueryOf(RequestTarget.parse(call.target())));
        proxy.send(call, route, new BackendRequest("GET", route.target(), new DefaultHttpHeaders()),
                (response, exchange) -> sendLog(response, exchange, call, info.name()), unreachable(route));
    }

    private static void sendLog(BackendResponse response, Exchange exchange, HttpCall call, String pod)
            throws IOException {
        if (response.status() / 100 != 2) {
            throw new StatusException(PodLogs.kubeletError(response.status(),
                    new String(response.body().readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8), pod));
        }
        ResponseStream client;
        if (WebSocketHandshake.isRequested(call)) {
            client = WebSocketHandshake.openBytes(call);
        } else {
            call.responseHeaders().set("Content-Type", "text/plain");
            client = call.stream(200, -1);
        }
        if (client != null) {
            ProxiedResponse.stream(response.body(), exchange, client, call.memory());
        }
    }

    /** @param options the request's options, such as PodExecOptions */
    public void connect(HttpCall call, RequestInfo info, ObjectNode options) {
        ObjectNode pod = pod(info);
        RequestTarget target = info.subresource().equals("portforward")
                ? ports(RequestTarget.of("portForward", info.namespace(), info.name()), options)
                : streams(RequestTarget.of(info.subresource(), info.namespace(), info.name(),
                        container(call, pod, info.name())), options);
        String node = pod.path("spec").path("nodeName").asString("");
        if (node.isEmpty()) {
            throw new StatusException(Status.badRequest("pod " + info.name() + " does not have a host assigned"));
        }
        Kubelets.Kubelet kubelet = kubelets.of(node, true);
        if (!ReverseProxy.isUpgrade(call)) {
            throw new StatusException(Status.badRequest("Upgrade request required"));
        }
        Route route = kubelet.route(target);
        String translated = kubelet.webSockets() ? null : SpdyTranslation.protocol(call);
        if (translated == null) {
            proxy.forward(call, route, (response, exchange) -> ProxiedResponse.send(response, exchange, call),
                    unreachable(route));
        } else {
            SpdyTranslation.forward(proxy, call, route, translated, options, unreachable(route));
        }
    }

    private ObjectNode pod(RequestInfo info) {
        ObjectNode pod = lookup.current(PODS, info.namespace(), info.name());
        if (pod == null) {
            throw new StatusException(Status.notFound("pods", info.name()));
        }
        return pod;
    }

    private static Consumer<String> unreachable(Route route) {
        return reason -> {
            throw Kubelets.unreachable(route.backend().authority(), reason);
        };
    }

    private static RequestTarget streams(RequestTarget path, ObjectNode options) {
        List<Map.Entry<String, String>> query = new ArrayList<>();
        for (Map.Entry<String, String> stream : STREAMS) {
            if (options.path(stream.getKey()).booleanValue(false)) {
                query.add(Map.entry(stream.getValue(), "1"));
            }
        }
        options.path("command").forEach(word -> query.add(Map.entry("command", word.asString(""))));
        return path.withQuery(query);
    }

    private static RequestTarget ports(RequestTarget path, ObjectNode options) {
        List<String> ports = options.path("ports").valueStream().map(JsonNode::asString).toList();
        return ports.isEmpty() ? path : path.withQuery(List.of(Map.entry("port", String.join(",", ports))));
    }

    /** Returns the container that the request names, defaulting to the pod's only container. */
    private static String container(HttpCall call, ObjectNode pod, String podName) {
        List<String> names = new ArrayList<>();
        for (String list : List.of("initContainers", "containers", "ephemeralContainers")) {
            pod.path("spec").path(list).forEach(one -> names.add(one.path("name").asString("")));
        }
        String requested = call.query().text("container");
        if (requested.isEmpty()) {
            JsonNode containers = pod.path("spec").path("containers");
            String byDefault = pod.path("metadata").path("annotations")
                    .path("kubectl.kubernetes.io/default-container").asString("");
            if (containers.size() == 1) {
                return containers.get(0).path("name").asString("");
            }
            if (names.contains(byDefault)) {
                return byDefault;
            }
            throw new StatusException(Status.badRequest("a container name must be specified for pod " + podName
                    + ", choose one of: " + names));
        }
        if (!names.contains(requested)) {
            throw new StatusException(
                    Status.badRequest("container " + requested + " is not valid for pod " + podName));
        }
        return requested;
    }
}
