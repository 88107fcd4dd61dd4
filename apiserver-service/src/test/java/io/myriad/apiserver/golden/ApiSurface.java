package io.myriad.apiserver.golden;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.api.version.GatesWithoutEffect;

/** What a server offers, as lines of text: its version, discovery, OpenAPI, default roles and feature gates. */
final class ApiSurface {
    /** Reads a path from the server. */
    interface Reader {
        String get(String path) throws Exception;
    }

    private final Reader server;
    private final Set<String> lines = new TreeSet<>();

    private ApiSurface(Reader server) {
        this.server = server;
    }

    static Set<String> of(Reader server) throws Exception {
        ApiSurface surface = new ApiSurface(server);
        surface.discovery();
        surface.openApi();
        surface.roles();
        server.get("/metrics").lines()
                .filter(line -> line.startsWith("kubernetes_feature_enabled") && !line.contains("APIServerTracing"))
                .forEach(line -> surface.lines
                        .add(line.replaceAll(".*name=\"(\\w+)\",stage=\"(\\w*)\"} (.).*", "gate $1 $2 $3")));
        return surface.lines;
    }

    /** Removes the lines about gates without effect from a difference: unlike upstream, Myriad reports them as disabled. */
    static Set<String> withoutIneffectiveGates(List<String> difference) {
        Set<String> gates = GatesWithoutEffect.names();
        return difference.stream().filter(line -> !gates.contains(line.replaceFirst("^. gate (\\w+) .*", "$1")))
                .collect(Collectors.toSet());
    }

    /** Returns the lines that only one of two servers has, with {@code +} for the older one's. */
    static List<String> difference(Set<String> older, Set<String> latest) {
        return Stream.concat(older.stream().filter(line -> !latest.contains(line)).map(line -> "+ " + line),
                latest.stream().filter(line -> !older.contains(line)).map(line -> "- " + line)).toList();
    }

    private JsonNode json(String path) throws Exception {
        return JsonMapper.shared().readTree(server.get(path));
    }

    private void add(Object... words) {
        lines.add(Stream.of(words)
                .map(word -> word instanceof JsonNode node && node.isString() ? node.stringValue() : word.toString())
                .filter(word -> !word.isEmpty()).collect(Collectors.joining(" ")).replace("\"", ""));
    }

    private void discovery() throws Exception {
        JsonNode version = json("/version");
        add("version", version.path("minor"), version.path("emulationMinor"), version.path("minCompatibilityMinor"));
        json("/").path("paths").valueStream().filter(path -> !path.stringValue().matches("/(health|live|ready)z/.*"))
                .forEach(path -> add("path", path));
        List<String> paths = new ArrayList<>(List.of("/api/v1"));
        for (JsonNode group : json("/apis").path("groups")) {
            group.path("versions").forEach(served -> paths.add("/apis/" + served.path("groupVersion").stringValue()));
        }
        for (String path : paths) {
            json(path).path("resources")
                    .forEach(resource -> add("resource", path, resource.path("name"), resource.path("kind"),
                            resource.path("verbs"), resource.path("shortNames"), resource.path("categories")));
        }
    }

    private void openApi() throws Exception {
        json("/openapi/v3").path("paths").propertyNames().forEach(path -> add("document", path));
        JsonNode document = json("/openapi/v2");
        document.path("paths").forEachEntry((path, item) -> add("operations", path,
                item.propertyNames().stream().filter(method -> !method.equals("parameters")).sorted().toList()));
        document.path("definitions").forEachEntry((name, schema) -> {
            schema.path("required").forEach(field -> add("required", name, field));
            schema.path("properties").forEachEntry((field, value) -> add("field", name, field, value.path("type"),
                    value.path("x-kubernetes-list-map-keys"), value.path("x-kubernetes-patch-strategy"),
                    value.path("enum")));
        });
    }

    private void roles() throws Exception {
        for (String resource : List.of("clusterroles", "roles", "clusterrolebindings", "rolebindings")) {
            for (JsonNode object : json("/apis/rbac.authorization.k8s.io/v1/" + resource).path("items")) {
                JsonNode name = object.path("metadata").path("name");
                add(resource, name);
                object.path("rules").forEach(rule -> add(resource, name, rule.path("apiGroups"), rule.path("resources"),
                        rule.path("resourceNames"), rule.path("nonResourceURLs"), rule.path("verbs")));
            }
        }
    }
}
