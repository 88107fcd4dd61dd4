package io.myriad.apiserver.http.call;

import java.util.List;
import java.util.Set;

import io.netty.handler.codec.http.HttpRequest;

import io.myriad.api.selector.FieldSelector;
import io.myriad.api.value.Names;
import io.myriad.api.value.Url;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;

/**
 * What a request is about, parsed from its method, path and query by the rules of kube-apiserver's request info
 * resolver. The value that is authorized is the one that is served: nothing derives another one from it.
 *
 * @param isResource whether it is about a resource rather than a plain path
 * @param path the path
 * @param verb the API verb, or the lower-case method for plain paths
 * @param prefix {@code api} or {@code apis}, or empty for plain paths
 * @param group the API group, empty for the core group
 * @param version the API version
 * @param namespace the namespace that the objects are in, or empty; a Namespace is in none
 * @param resource the plural
 * @param subresource or empty
 * @param name or empty; that of a list or watch is the one that its field selector demands
 * @param rest what follows the subresource, without a leading slash
 * @param watchPath whether the path asks for a watch ({@code /api/v1/watch/pods})
 * @param fieldSelector the field selector of a list, watch or deletecollection as sent, or empty
 */
public record RequestInfo(boolean isResource, String path, String verb, String prefix, String group, String version,
        String namespace, String resource, String subresource, String name, String rest, boolean watchPath,
        String fieldSelector) {

    /** Subresources of a namespace; anything else below it is a resource inside. */
    /** The paths of the health endpoints; each has a subpath for every check. */
    public static final List<String> HEALTH_PATHS = List.of("/livez", "/readyz", "/healthz");

    private static final Set<String> NAMESPACE_SUBRESOURCES = Set.of("status", "finalize");

    private static final Set<String> LONG_RUNNING = Set.of("attach", "exec", "log", "portforward", "proxy");

    /** Reads a request. */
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
        // As upstream, which leaves the selectors of watch paths out of authorization.
        boolean selects = !watchPath
                && (verb.equals("list") || verb.equals("watch") || verb.equals("deletecollection"));
        String selector = selects ? query.text("fieldSelector") : "";
        String selected = selects && !verb.equals("deletecollection") ? selectedName(selector) : name;
        return new RequestInfo(true, path, verb, prefix, group, version, namespace, resource, subresource, selected,
                tail, watchPath, selector);
    }

    private static RequestInfo plain(String method, String path) {
        return new RequestInfo(false, path, method.toLowerCase(java.util.Locale.ROOT), "", "", "", "", "", "", "", "",
                false, "");
    }

    /** Whether the request goes on as long as the client likes: watches, and what reaches into containers. */
    public boolean isLongRunning() {
        return verb.equals("watch") || LONG_RUNNING.contains(subresource);
    }

    /** Whether {@link #name} stood in the path; a name may also come from a field selector. */
    public boolean named() {
        return !verb.equals("list") && !verb.equals("deletecollection") && !(verb.equals("watch") && !watchPath)
                && !name.isEmpty();
    }

    /** How much it is about, as metrics say it: an object, those of a namespace, or all. */
    public String scope() {
        if (verb.equals("create") || named()) {
            return "resource";
        }
        return namespace.isEmpty() ? "cluster" : "namespace";
    }

    /** What authorizers are asked. A Namespace counts as inside itself: rights in it cover the object. */
    public Authorizer.Attributes attributes(User user) {
        boolean isNamespace = resource.equals("namespaces") && namespace.isEmpty() && named();
        return new Authorizer.Attributes(user, verb, isNamespace ? name : namespace, group, version, resource,
                subresource, name, isResource ? "" : path, fieldSelector);
    }

    /** Whether a node, a pod or a service answers; these get every method. */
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

    /** A list that selects one name counts as one about that object, so that access to a single one can be granted. */
    private static String selectedName(String selector) {
        if (!selector.contains("metadata.name")) {
            return "";
        }
        try {
            String name = FieldSelector.parse(selector).requiredValue("metadata.name");
            return name == null || !Names.pathSegment(name).isEmpty() ? "" : name;
        } catch (RuntimeException malformed) {
            // It is rejected where the selector itself is parsed.
            return "";
        }
    }

    /** What is between the slashes: between two of them an empty part, which is no resource, and as a namespace means all. */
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
