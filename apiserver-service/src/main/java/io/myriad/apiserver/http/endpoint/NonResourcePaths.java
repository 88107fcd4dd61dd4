package io.myriad.apiserver.http.endpoint;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.codec.output.MediaType;
import io.myriad.api.codec.output.PrettyJson;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.zpages.DebugPages;
import io.myriad.apiserver.discovery.DiscoveryDocuments;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.PlainText;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.call.StatusTree;
import io.myriad.apiserver.http.encoding.BufferedBody;
import io.myriad.apiserver.http.encoding.OutputFormat;
import io.myriad.apiserver.http.encoding.ResultWriter;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.metrics.HealthMetrics;
import io.myriad.metrics.MetricsText;

/** Serves non-resource paths: discovery, version, health, metrics, and the index. */
public final class NonResourcePaths {
    private static final String AGGREGATED = "APIGroupDiscoveryList";
    private static final String AGGREGATED_TYPE = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

    private final DiscoveryDocuments discovery;
    private final ResourceCatalog catalog;
    private final HealthEndpoint health;
    private final ResultWriter results;
    private final Schema schema;
    private final String serverAddress;
    private final ObjectNode version;
    private final Supplier<String> metrics;
    private final List<PathHandler> others = new ArrayList<>();

    /** A handler for additional non-resource paths. */
    public interface PathHandler {
        /** Returns the paths to list in the index at {@code /}. */
        List<String> paths();

        /** Serves the request, or returns false if it does not handle the path. */
        boolean serve(HttpCall call);
    }

    public NonResourcePaths(DiscoveryDocuments discovery, ResourceCatalog catalog, HealthChecks health,
            ResultWriter results,
            Schema schema, String serverAddress, ObjectNode version, Supplier<String> metrics,
            List<PathHandler> others, Supplier<Map<String, String>> flags) {
        this.discovery = discovery;
        this.catalog = catalog;
        this.health = new HealthEndpoint(health);
        this.results = results;
        this.schema = schema;
        this.serverAddress = serverAddress;
        this.version = version;
        this.metrics = metrics;
        this.others.addAll(others);
        this.others.add(new DebugPaths(DebugPages.ofProcess("apiserver", catalog.features(), flags, this::listed)));
    }

    void serve(HttpCall call, RequestInfo info) {
        String path = info.path();
        if (HealthEndpoint.serves(path)) {
            health.serve(call);
            return;
        }
        for (PathHandler other : others) {
            if (other.serve(call)) {
                return;
            }
        }
        if (path.equals("/metrics") || path.equals(HealthMetrics.PATH)) {
            String text = path.equals("/metrics") ? metrics.get() : health.metrics().get();
            call.responseHeaders().set("Content-Type", MetricsText.TYPE);
            BufferedBody.send(call, 200, text.getBytes(StandardCharsets.UTF_8));
            return;
        }
        // Only discovery paths tolerate a trailing slash.
        discover(call, path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path);
    }

    private void discover(HttpCall call, String path) {
        switch (path) {
            case "/" -> index(call);
            case "/api" -> {
                requireRead(call);
                groups(call, true);
            }
            // As upstream, this path accepts any method.
            case "/apis" -> groups(call, false);
            case "/version" -> {
                requireRead(call);
                json(call, version);
            }
            default -> groupOrVersion(call, path);
        }
    }

    private static void requireRead(HttpCall call) {
        if (!call.method().equals("GET")) {
            throw ResourceEndpoint.methodNotAllowed();
        }
    }

    private void groupOrVersion(HttpCall call, String path) {
        String[] parts = path.substring(1).split("/");
        boolean core = parts[0].equals("api");
        ObjectNode document = null;
        String kind = "APIResourceList";
        if (parts.length == 2 && parts[0].equals("apis")) {
            document = discovery.group(parts[1]);
            kind = "APIGroup";
        } else if (parts.length == (core ? 2 : 3) && (core || parts[0].equals("apis"))) {
            String group = core ? "" : parts[1];
            document = discovery.resources(group, parts[parts.length - 1]);
            if (document == null && catalog.state().isBuiltin(group)) {
                throw StatusTree.notFound();
            }
        }
        if (document == null) {
            PlainText.notFound(call);
            return;
        }
        requireRead(call);
        respond(call, kind, document);
    }

    private void groups(HttpCall call, boolean core) {
        if (wantsAggregated(call)) {
            DiscoveryDocuments.Document document = discovery.aggregated(core);
            call.responseHeaders().set("Content-Type", AGGREGATED_TYPE).set("ETag", document.etag()).set("Vary",
                    "Accept").set("Cache-Control", "public");
            if (call.header("If-None-Match").equals(document.etag())) {
                call.respond(304, new byte[0]);
            } else {
                BufferedBody.send(call, 200, document.json());
            }
        } else if (core) {
            respond(call, "APIVersions", discovery.coreVersions(serverAddress));
        } else {
            respond(call, "APIGroupList", discovery.groups());
        }
    }

    private static boolean wantsAggregated(HttpCall call) {
        for (MediaType clause : MediaType.parseAccept(call.header("Accept"))) {
            if (clause.essence().equals("application/json")) {
                String as = clause.parameters().get("as");
                if (as == null) {
                    return false;
                }
                if (as.equals(AGGREGATED) && "v2".equals(clause.parameters().get("v"))
                        && "apidiscovery.k8s.io".equals(clause.parameters().get("g"))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Responds with a discovery document in JSON, YAML or protobuf. */
    private void respond(HttpCall call, String kind, ObjectNode document) {
        GroupVersionKind name = new GroupVersionKind("", "v1", kind);
        @Nullable
        ObjectType type = schema.kind(name);
        OutputFormat format = discoveryFormat(call, type != null);
        if (type != null) {
            results.respond(call, 200, name, type, document, format);
        } else {
            BufferedBody.respond(call, 200, ResultWriter.json(document), format);
        }
    }

    /** Negotiates the format. Clients that ask for an unknown aggregated discovery version get the legacy documents. */
    private static OutputFormat discoveryFormat(HttpCall call, boolean protobuf) {
        try {
            return OutputFormat.negotiate(call, protobuf, false);
        } catch (StatusException e) {
            if (call.header("Accept").contains("application/json")) {
                return OutputFormat.JSON;
            }
            throw e;
        }
    }

    private static void json(HttpCall call, ObjectNode document) {
        call.responseHeaders().set("Content-Type", "application/json");
        call.respond(200, PrettyJson.indent(ResultWriter.json(document)));
    }

    private void index(HttpCall call) {
        ObjectNode document = JsonNodes.FACTORY.objectNode();
        listed().forEach(document.putArray("paths")::add);
        json(call, document);
    }

    private TreeSet<String> listed() {
        TreeSet<String> all = new TreeSet<>(
                List.of("/api", "/apis", "/apis/", "/healthz", "/livez", "/metrics", HealthMetrics.PATH, "/readyz",
                        "/version"));
        others.forEach(other -> all.addAll(other.paths()));
        for (ResourceCatalog.Group group : catalog.state().groups()) {
            String root = group.name().isEmpty() ? "/api" : "/apis/" + group.name();
            all.add(root);
            group.versions().keySet().forEach(one -> all.add(root + "/" + one));
        }
        return all;
    }
}
