package io.myriad.apiserver.http.proxy;

import java.util.List;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.value.Url;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.call.StatusTree;
import io.myriad.apiserver.proxy.Kubelets;
import io.myriad.apiserver.proxy.PodRoutes;
import io.myriad.apiserver.proxy.ProxiedLinks;
import io.myriad.apiserver.proxy.ProxyName;
import io.myriad.apiserver.proxy.RequestTarget;
import io.myriad.apiserver.proxy.Route;

/** Serves the subresource {@code proxy} of nodes, pods and Services. */
public final class ProxyEndpoint {
    /** The number of path segments in {@code /api/v1/nodes/NAME/proxy}. */
    private static final int NODE_SEGMENTS = 5;
    /** The number of path segments in {@code /api/v1/namespaces/NAMESPACE/pods/NAME/proxy}. */
    private static final int NAMESPACED_SEGMENTS = 7;

    private final ReverseProxy proxy;
    private final Kubelets kubelets;
    private final PodRoutes pods;

    public ProxyEndpoint(ReverseProxy proxy, Kubelets kubelets, PodRoutes pods) {
        this.proxy = proxy;
        this.kubelets = kubelets;
        this.pods = pods;
    }

    public void serve(HttpCall call, RequestInfo info) {
        int segments = info.resource().equals("nodes") ? NODE_SEGMENTS : NAMESPACED_SEGMENTS;
        RequestTarget sent = RequestTarget.parse(call.target());
        String prefix = sent.prefix(segments);
        // Reject legacy watch paths, which are authorized as watch instead of by their method.
        if (info.watchPath() || !String.valueOf(Url.unescape(prefix, false)).endsWith("/proxy")) {
            throw StatusTree.notFound();
        }
        RequestTarget target = sent.after(segments);
        Route route = switch (info.resource()) {
            case "nodes" -> kubelets.proxied(ProxyName.parse(info.name(), "node")).route(target);
            case "pods" -> pods.pod(info.namespace(), ProxyName.parse(info.name(), "pod"), target);
            default -> pods.service(info.namespace(), ProxyName.parse(info.name(), "service"), target);
        };
        if (prefix.equals(sent.path()) && List.of("GET", "HEAD").contains(call.method())
                && !ReverseProxy.isUpgrade(call)) {
            // Relative links in the backend's root page need the trailing slash.
            call.responseHeaders().set("Location", prefix.replaceFirst("^/+", "/") + "/" + sent.query());
            call.respond(301, new byte[0]);
            return;
        }
        ProxiedLinks links = new ProxiedLinks(prefix, List.of(route.backend().authority(), call.header("Host")));
        proxy.forward(call, route, (response, exchange) -> ProxiedResponse.send(response, exchange, call, links),
                reason -> {
                    throw new StatusException(
                            Status.of(StatusReason.SERVICE_UNAVAILABLE, "error trying to reach service: " + reason));
                });
    }
}
