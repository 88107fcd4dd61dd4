package io.myriad.hollow.server;

import java.util.List;
import java.util.Map;

import io.myriad.control.serving.ClientAuthorizer;
import io.myriad.control.serving.ComponentPages;

/**
 * Authorizes requests as a kubelet does: against one node, and the subresource of {@code nodes} that the path maps to.
 */
record KubeletAuthorizer(ClientAuthorizer clients) {
    private static final Map<String, String> VERBS = Map.of("GET", "get", "POST", "create", "PUT", "update", "PATCH",
            "patch", "DELETE", "delete");
    /** The subresources by first path segment. Access to any one of them is sufficient. */
    private static final Map<String, List<String>> SUBRESOURCES = Map.of("stats", List.of("stats"), "metrics",
            List.of("metrics"), "logs", List.of("log"), "checkpoint", List.of("checkpoint"), "statusz",
            List.of("statusz"), "flagz", List.of("configz"), "pods", List.of("pods", "proxy"), "runningpods",
            List.of("pods", "proxy"), "healthz", List.of("healthz", "proxy"), "configz", List.of("configz", "proxy"));

    /** @param node the node name, or empty for all nodes */
    ClientAuthorizer.Decision decide(ComponentPages.Request request, String node) {
        ClientAuthorizer.Decision decision = ClientAuthorizer.Decision.NO;
        for (String subresource : subresources(request)) {
            if (decision == ClientAuthorizer.Decision.NO) {
                decision = clients.authorize(request.certificate(), request.token(),
                        ClientAuthorizer.Access.ofNode(node, verb(request), subresource));
            }
        }
        return decision;
    }

    /** @throws RequestRejectedException unless the decision allows the request */
    static void require(ClientAuthorizer.Decision decision, ComponentPages.Request request) {
        switch (decision) {
            case YES -> {
            }
            case UNKNOWN_CLIENT -> throw new RequestRejectedException(401, "Unauthorized");
            case NO -> throw new RequestRejectedException(403,
                    "Forbidden (verb=" + verb(request) + ", resource=nodes, subresource(s)=["
                            + String.join(" ", subresources(request)) + "])\n");
            case NOT_ANSWERED -> throw new RequestRejectedException(503, "Service Unavailable");
        }
    }

    private static String verb(ComponentPages.Request request) {
        return VERBS.getOrDefault(request.method(), "");
    }

    private static List<String> subresources(ComponentPages.Request request) {
        return SUBRESOURCES.getOrDefault(request.path().split("/", 3)[1], List.of("proxy"));
    }
}
