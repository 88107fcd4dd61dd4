package io.myriad.control.client;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

import io.myriad.api.GroupVersionResource;

/**
 * The URL path of a collection, an object or a subresource. Immutable, and built step by step:
 * {@code ApiPath.of(PODS).in("default").named("web-0").sub("status")}.
 *
 * @param resource the group, version and plural name
 * @param namespace the namespace, or empty for cluster-scoped resources and for all namespaces
 * @param name the object's name, or empty for the collection
 * @param subresource such as {@code status}, or empty
 */
public record ApiPath(GroupVersionResource resource, String namespace, String name, String subresource) {
    /** Returns the path of a resource's collection across all namespaces. */
    public static ApiPath of(GroupVersionResource resource) {
        return new ApiPath(resource, "", "", "");
    }

    /** Returns this path within a namespace. Empty means cluster-scoped or all namespaces. */
    public ApiPath in(String newNamespace) {
        return new ApiPath(resource, newNamespace, name, subresource);
    }

    /** Returns the path of the named object. */
    public ApiPath named(String newName) {
        return new ApiPath(resource, namespace, newName, subresource);
    }

    /** Returns the path of a subresource of the object. */
    public ApiPath sub(String newSubresource) {
        return new ApiPath(resource, namespace, name, newSubresource);
    }

    /** Returns the URL path, such as {@code /apis/apps/v1/namespaces/default/deployments/web/scale}. */
    public String text() {
        StringBuilder path = new StringBuilder(96);
        path.append(resource.group().isEmpty() ? "/api/" : "/apis/").append(resource.apiVersion());
        if (!namespace.isEmpty()) {
            path.append("/namespaces/").append(encode(namespace));
        }
        path.append('/').append(resource.resource());
        if (!name.isEmpty()) {
            path.append('/').append(encode(name));
        }
        if (!subresource.isEmpty()) {
            path.append('/').append(subresource);
        }
        return path.toString();
    }

    @Override
    public String toString() {
        return text();
    }

    /** Percent-encodes a path segment. Few names need it, such as RBAC names with colons. */
    static String encode(String segment) {
        for (int i = 0; i < segment.length(); i++) {
            char c = segment.charAt(i);
            boolean plain = c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || c == '-' || c == '.'
                    || c >= 'A' && c <= 'Z' || c == '_';
            if (!plain) {
                return URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20");
            }
        }
        return segment;
    }
}
