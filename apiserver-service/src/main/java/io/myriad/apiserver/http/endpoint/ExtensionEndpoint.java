package io.myriad.apiserver.http.endpoint;

import java.io.IOException;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.apiserver.aggregation.Extension;
import io.myriad.apiserver.aggregation.ExtensionServers;
import io.myriad.apiserver.aggregation.Extensions;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.client.ConnectionErrors;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.PlainText;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.proxy.ProxiedResponse;
import io.myriad.apiserver.http.proxy.ReverseProxy;
import io.myriad.apiserver.proxy.RequestTarget;
import io.myriad.apiserver.proxy.Route;

/** Proxies requests for aggregated APIs to their extension API servers. */
public final class ExtensionEndpoint {
    private static final String OPENAPI = "/openapi/v3";

    private final Supplier<Extensions> extensions;
    private final ExtensionServers servers;
    private final ReverseProxy proxy;
    private final SimulatedMetricsEndpoint metrics;

    public ExtensionEndpoint(Supplier<Extensions> extensions, ExtensionServers servers, ReverseProxy proxy,
            SimulatedMetricsEndpoint metrics) {
        this.extensions = extensions;
        this.servers = servers;
        this.proxy = proxy;
        this.metrics = metrics;
    }

    /**
     * Proxies a request for an aggregated resource or its documents. Returns false if no extension server serves it.
     */
    boolean serve(HttpCall call, RequestInfo info, User user) {
        Extension extension = info.isResource() ? extensions.get().find(info.group(), info.version()) : ofPath(info);
        if (extension == null) {
            return false;
        }
        if (extension.isSimulated()) {
            return info.isResource() && metrics.serve(call, info);
        }
        if (!extension.available()) {
            PlainText.respond(call, 503, "service unavailable\n", true);
            return true;
        }
        forward(call, info, extension, user);
        return true;
    }

    private @Nullable Extension ofPath(RequestInfo info) {
        String path = info.path().startsWith(OPENAPI) ? info.path().substring(OPENAPI.length()) : info.path();
        String[] parts = path.split("/");
        return parts.length == 4 && parts[1].equals("apis") ? extensions.get().find(parts[2], parts[3]) : null;
    }

    private void forward(HttpCall call, RequestInfo info, Extension extension, User user) {
        Route route;
        try {
            route = servers.route(extension.api(), user, RequestTarget.parse(call.target()));
        } catch (IOException e) {
            unreachable(call, ConnectionErrors.reason(e));
            return;
        }
        route.headers().set("Audit-Id", call.responseHeaders().getAll("Audit-Id"));
        if (info.isLongRunning()) {
            // Release the seats, which a proxied watch would hold until it ends. The extension server applies its own
            // limits.
            call.releaseSeats();
        }
        proxy.forward(call, route, (response, exchange) -> {
            if (response.status() / 100 == 3 && response.headers().contains("Location")) {
                PlainText.respond(call, 502, "the backend attempted to redirect this request, which is not permitted\n",
                        true);
            } else {
                ProxiedResponse.send(response, exchange, call);
            }
        }, reason -> unreachable(call, reason));
    }

    private static void unreachable(HttpCall call, String reason) {
        if (Thread.currentThread().isInterrupted()) {
            // The request's deadline has passed, which the filter chain reports.
            throw new StatusException(Status.of(StatusReason.SERVICE_UNAVAILABLE, "service unavailable"));
        }
        PlainText.respond(call, 503, "error trying to reach service: " + reason + "\n", true);
    }
}
