package io.myriad.apiserver.http.call;

import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.netty.handler.codec.http.HttpRequest;

import io.myriad.api.selector.FieldSelector;
import io.myriad.api.value.Names;
import io.myriad.api.value.Url;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;

/**
 * The attributes of a request, parsed from its method, path and query by the rules of kube-apiserver's RequestInfo
 * resolver. The same instance is used for authorization and for serving, so that the two cannot disagree.
 *
 * @param isResource whether it is a resource request
 * @param path the URL path
 * @param verb the API verb, or the lower-case method for non-resource requests
 * @param prefix {@code api} or {@code apis}; empty for non-resource requests
 * @param group the API group, empty for the core group
 * @param version the API version
 * @param namespace the namespace of the objects, or empty; also empty for a Namespace object
 * @param resource the plural resource name
 * @param subresource the subresource, or empty
 * @param name the object's name, or empty; for a list or watch, the name that its field selector requires
 * @param rest the path after the subresource, without a leading slash
 * @param watchPath whether it uses a legacy watch path ({@code /api/v1/watch/pods})
 * @param fieldSelector the raw field selector of a list, watch or deletecollection, or empty
 * @param labelSelector the raw label selector of such a request, or empty
 */
public record RequestInfo(boolean isResource, String path, String verb, String prefix, String group, String version,
        String namespace, String resource, String subresource, String name, String rest, boolean watchPath,
        String fieldSelector, String labelSelector) {
    /** The paths of the health endpoints; each has a subpath for every check. */
    public static final List<String> HEALTH_PATHS = List.of("/livez", "/readyz", "/healthz");

    private static final Set<String> NAMESPACE_SUBRESOURCES = Set.of("status", "finalize");

    private static final Set<String> LONG_RUNNING = Set.of("attach", "exec", "log", "portforward", "proxy");

    /** Parses the attributes of a request. */
    public static RequestInfo of(String method, String path, QueryParameters query) {
        List<String> parts = parts(path);
        String prefix = parts.isEmpty() ? "" : parts.getFirst();
        boolean core = prefix.equals("api");
        if (!core && !prefix.equals("apis") || parts.size() < (core ? 3 : 4)) {
            return plain(method, path);
        }
        String group = core ? "" : parts.get(1);
        String version = parts.get(core ? 1 : 2);
        List<String> rest = parts.subList(core ? 2 : 3, parts.size());
        boolean watchPath = rest.getFirst().equals("watch") && rest.size() > 1;
        if (watchPath) {
            rest = rest.subList(1, rest.size());
        }
        String namespace = "";
        if (rest.getFirst().equals("namespaces") && rest.size() > 2 && !NAMESPACE_SUBRESOURCES.contains(rest.get(2))) {
            namespace = rest.get(1);
            rest = rest.subList(2, rest.size());
        }
        String resource = rest.getFirst();
        String name = rest.size() > 1 ? rest.get(1) : "";
        String subresource = rest.size() > 2 ? rest.get(2) : "";
        String tail = rest.size() > 3 ? String.join("/", rest.subList(3, rest.size())) : "";
        String verb = watchPath ? "watch" : verb(method, name, query);
        // As upstream, the selectors of legacy watch paths are not passed to authorization.
        boolean selects = !watchPath
                && (verb.equals("list") || verb.equals("watch") || verb.equals("deletecollection"));
        String selector = selects ? query.text("fieldSelector") : "";
        String selected = selects && !verb.equals("deletecollection") ? selectedName(selector) : name;
        return new RequestInfo(true, path, verb, prefix, group, version, namespace, resource, subresource, selected,
                tail, watchPath, selector, selects ? query.text("labelSelector") : "");
    }

    private static RequestInfo plain(String method, String path) {
        return new RequestInfo(false, path, method.toLowerCase(Locale.ROOT), "", "", "", "", "", "", "", "",
                false, "", "");
    }

    /** Whether the request is long-running: a watch, or attach, exec, log, portforward or proxy. */
    public boolean isLongRunning() {
        return verb.equals("watch") || LONG_RUNNING.contains(subresource);
    }

    /** Whether {@link #name} came from the path rather than from a field selector. */
    public boolean named() {
        return !verb.equals("list") && !verb.equals("deletecollection") && !(verb.equals("watch") && !watchPath)
                && !name.isEmpty();
    }

    /** Returns the {@code scope} metric label: {@code resource}, {@code namespace} or {@code cluster}. */
    public String scope() {
        if (verb.equals("create") || named()) {
            return "resource";
        }
        return namespace.isEmpty() ? "cluster" : "namespace";
    }

    /** Returns the {@code scope} label of a running watch, for which a name in the field selector counts too. */
    public String watchScope() {
        return name.isEmpty() ? scope() : "resource";
    }

    /** Returns the authorization attributes. For a Namespace object, the namespace attribute is its own name. */
    public Authorizer.Attributes attributes(User user) {
        boolean isNamespace = resource.equals("namespaces") && namespace.isEmpty() && named();
        return new Authorizer.Attributes(user, verb, isNamespace ? name : namespace, group, version, resource,
                subresource, name, isResource ? "" : path, fieldSelector, labelSelector);
    }

    /** Whether the request is for a {@code proxy} subresource, which accepts every HTTP method. */
    public boolean isProxied() {
        return subresource.equals("proxy");
    }

    private static String verb(String method, String name, QueryParameters query) {
        return switch (method) {
            case "POST" -> "create";
            case "GET", "HEAD" -> name.isEmpty() ? query.flag("watch") ? "watch" : "list" : "get";
            case "PUT" -> "update";
            case "PATCH" -> "patch";
            case "DELETE" -> name.isEmpty() ? "deletecollection" : "delete";
            default -> "";
        };
    }

    /**
     * Returns the name that a field selector requires, so that a list of one object can be authorized by resource name.
     */
    private static String selectedName(String selector) {
        if (!selector.contains("metadata.name")) {
            return "";
        }
        try {
            String name = FieldSelector.parse(selector).requiredValue("metadata.name");
            return name == null || !Names.pathSegment(name).isEmpty() ? "" : name;
        } catch (RuntimeException e) {
            // A malformed selector is rejected later, by the endpoint.
            return "";
        }
    }

    /** Splits a path into segments. Empty segments are kept: they match no resource, and as a namespace mean all. */
    private static List<String> parts(String path) {
        int from = 0;
        int to = path.length();
        while (from < to && path.charAt(from) == '/') {
            from++;
        }
        while (to > from && path.charAt(to - 1) == '/') {
            to--;
        }
        return from == to ? List.of() : List.of(path.substring(from, to).split("/", -1));
    }

    /** Whether a request's body goes to a backend as it arrives, instead of being read into memory first. */
    public static boolean streamsBody(HttpRequest request) {
        String target = request.uri();
        if (!target.startsWith("/api/v1/") || !target.contains("/proxy") || request.headers().contains("Upgrade")) {
            return false;
        }
        String path = Url.unescape(target.split("\\?", 2)[0], false);
        return path != null && of(request.method().name(), path, QueryParameters.NONE).isProxied();
    }
}
