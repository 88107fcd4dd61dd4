package io.myriad.testserver;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.control.client.Discovery;
import io.myriad.terminal.UserError;

/**
 * Selects the requests to which a fault applies.
 *
 * @param groups the API groups that have the resource
 * @param namespace a namespace, or empty for all
 */
record ResourceMatcher(Set<String> groups, String resource, String subresource, String namespace) {
    private static final Set<String> UPDATABLE = Set.of("", "status", "scale", "resize", "ephemeralcontainers",
            "approval", "finalize");

    /** Parses {@code RESOURCE[.GROUP][/SUBRESOURCE]}. A misspelled name is an error, since its fault would never occur. */
    static ResourceMatcher of(String text, String namespace, List<Discovery.ApiResource> served) {
        String[] parts = text.split("/", 2);
        String subresource = parts.length == 2 ? parts[1] : "";
        List<GroupVersionResource> found = served.stream().map(Discovery.ApiResource::name)
                .filter(name -> name.resource().equals(parts[0]) || name.groupResource().equals(parts[0])).toList();
        if (found.isEmpty() || !UPDATABLE.contains(subresource)) {
            throw new UserError("the cluster has no resource \"" + text
                    + "\"; use a plural name, such as deployments, deployments.apps or deployments/status");
        }
        return new ResourceMatcher(found.stream().map(GroupVersionResource::group).collect(Collectors.toSet()),
                found.getFirst().resource(), subresource, namespace);
    }

    /** A request without a namespace, such as a watch of all namespaces, concerns every namespace. */
    boolean matches(RequestInfo request) {
        return groups.contains(request.group()) && request.resource().equals(resource)
                && request.subresource().equals(subresource)
                && (namespace.isEmpty() || request.namespace().isEmpty() || request.namespace().equals(namespace));
    }
}
