package io.myriad.apiserver.openapi;

import java.util.Locale;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.api.schema.Resource;

/**
 * The {@code operationId} and tag of an operation, such as {@code readCoreV1NamespacedPod} in {@code core_v1}. IDs are
 * unique within a document.
 *
 * @param id the operation ID
 * @param tag the operation's tag
 */
record OperationName(String id, String tag) {
    private static final String ALL_NAMESPACES = "ForAllNamespaces";
    private static final Map<String, String> VERBS = Map.of("get", "read", "put", "replace", "post", "create",
            "deletecollection", "delete", "watchlist", "watch");
    /** Operations with irregular IDs, by path. */
    private static final Map<String, OperationName> OTHERS = Map.of(
            "/version/", new OperationName("getCodeVersion", "version"),
            "/apis/", new OperationName("getAPIVersions", "apis"),
            "/api/", new OperationName("getCoreAPIVersions", "core"),
            "/openid/v1/jwks/", new OperationName("getServiceAccountIssuerOpenIDKeyset", "openid"),
            "/.well-known/openid-configuration/",
            new OperationName("getServiceAccountIssuerOpenIDConfiguration", "WellKnown"));

    /**
     * @param path the path template, with parameters such as {@code {name}}
     * @param method the HTTP method
     * @param action the {@code x-kubernetes-action}, such as {@code deletecollection}
     * @param resource the resource, or null for discovery paths
     */
    static OperationName of(String path, String method, String action, @Nullable Resource resource) {
        OperationName other = OTHERS.get(path);
        if (other != null) {
            return other;
        }
        String[] parts = path.substring(1).split("/", -1);
        boolean core = parts[0].equals("api");
        String group = core ? "core" : parts[1];
        group = group.endsWith(".k8s.io") ? group.substring(0, group.length() - ".k8s.io".length()) : group;
        String version = core ? parts[1] : parts[2];
        String tag = joined(group, false) + (version.isEmpty() ? "" : "_" + joined(version, false));
        String names = joined(group, true) + joined(version, true);
        if (resource == null) {
            return new OperationName("get" + names + (version.isEmpty() ? "APIGroup" : "APIResources"), tag);
        }
        return new OperationName(VERBS.getOrDefault(action, action) + names + object(path, method, action, resource),
                tag);
    }

    private static String object(String path, String method, String action, Resource resource) {
        boolean inNamespace = path.contains("/namespaces/{namespace}/");
        StringBuilder name = new StringBuilder();
        if (action.equals("connect")) {
            name.append(joined(method.toLowerCase(Locale.ROOT), true));
        } else if (action.equals("deletecollection")) {
            name.append("Collection");
        }
        name.append(inNamespace ? "Namespaced" : "").append(resource.kind().kind());
        int below = path.indexOf("/{name}/");
        if (below > 0) {
            String subresource = path.substring(below + "/{name}/".length());
            boolean withPath = subresource.endsWith("/{path}");
            name.append(joined(withPath ? subresource.substring(0, subresource.indexOf('/')) : subresource, true))
                    .append(withPath ? "WithPath" : "");
        }
        name.append(action.equals("watchlist") ? "List" : "");
        return name.append(resource.namespaced() && !inNamespace ? ALL_NAMESPACES : "").toString();
    }

    /** Converts a name to camel case, splitting it at non-alphanumeric characters. */
    private static String joined(String name, boolean capital) {
        StringBuilder result = new StringBuilder();
        boolean upper = capital;
        for (char letter : name.toCharArray()) {
            if (Character.isLetterOrDigit(letter)) {
                result.append(upper ? Character.toUpperCase(letter) : letter);
                upper = false;
            } else {
                upper = true;
            }
        }
        return result.toString();
    }
}
