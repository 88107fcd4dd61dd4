package io.myriad.testserver;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.throwaway.Manifest;

/** Describes a namespace to the reader of a failed test: objects, events and rejected requests. */
record NamespaceReport(ApiClient client, RequestLog requests) {
    private static final int MAX_OBJECTS_PER_RESOURCE = 20;
    private static final int MAX_OBJECT_LENGTH = 10_000;
    private static final int MAX_LINES = 100;
    private static final Set<String> IN_EVERY_NAMESPACE = Set.of("ServiceAccount/default",
            "ConfigMap/kube-root-ca.crt");

    String of(String namespace) {
        List<String> objects = new Discovery(client, System::nanoTime).known().preferred().stream()
                .filter(resource -> resource.namespaced() && resource.verbs().contains("watch")
                        && !resource.kind().kind().equals("Event"))
                .flatMap(resource -> objects(ApiPath.of(resource.name()).in(namespace))).toList();
        List<String> events = list(ApiPath.of(Resources.EVENTS).in(namespace)).stream()
                .sorted(Comparator.comparingLong(event -> Long.parseLong(event.resourceVersion())))
                .map(event -> event(event.tree())).toList();
        List<String> rejected = requests.in(namespace).stream()
                .filter(entry -> entry.code() >= 400 && entry.code() != 404)
                .map(entry -> entry.code() + " " + entry.info().verb() + " " + entry.info().path() + " by "
                        + entry.user())
                .distinct().toList();
        return section("Objects in namespace " + namespace, objects) + section("Events", latest(events))
                + section("Rejected requests", latest(rejected));
    }

    private static String section(String title, List<String> items) {
        return title + (items.isEmpty() ? ": none\n" : ":\n" + String.join("\n", items).indent(2));
    }

    private static List<String> latest(List<String> lines) {
        int omitted = lines.size() - MAX_LINES;
        return omitted <= 0
                ? lines
                : Stream.concat(Stream.of("(" + omitted + " earlier ones)"), lines.stream().skip(omitted)).toList();
    }

    private List<ApiObject> list(ApiPath path) {
        return client.list(path, Selection.ALL, 0, "").items();
    }

    private Stream<String> objects(ApiPath path) {
        String resource = path.resource().groupResource();
        try {
            List<ApiObject> all = list(path).stream()
                    .filter(object -> !IN_EVERY_NAMESPACE.contains(object.kind() + "/" + object.name())).toList();
            int omitted = all.size() - MAX_OBJECTS_PER_RESOURCE;
            return Stream.concat(all.stream().limit(MAX_OBJECTS_PER_RESOURCE).map(NamespaceReport::yaml),
                    omitted > 0 ? Stream.of("# " + omitted + " more " + resource) : Stream.empty());
        } catch (StatusException e) {
            return Stream.of("# cannot list " + resource + ": " + e.getMessage());
        }
    }

    private static String yaml(ApiObject object) {
        ObjectNode tree = Manifest.newObject(object.apiVersion(), object.kind(), object.name()).setAll(object.copy());
        ObjectNode metadata = tree.withObjectProperty("metadata");
        metadata.remove("managedFields");
        if (object.kind().equals("Secret")) {
            // Build logs are often public, and annotations may repeat the values.
            metadata.remove("annotations");
            ObjectNode data = tree.withObjectProperty("data");
            List.copyOf(data.propertyNames()).forEach(key -> data.put(key, "(redacted)"));
        }
        DumperOptions style = new DumperOptions();
        style.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        String text = "---\n"
                + new Yaml(style).dump(JsonMapper.shared().readValue(tree.toString(), Object.class)).strip();
        return text.length() > MAX_OBJECT_LENGTH ? text.substring(0, MAX_OBJECT_LENGTH) + "\n# truncated" : text;
    }

    private static String event(JsonNode event) {
        JsonNode object = event.path("involvedObject");
        return "%s %s %s/%s: %s".formatted(event.path("type").asString(""), event.path("reason").asString(""),
                object.path("kind").asString(""), object.path("name").asString(""), event.path("message").asString(""));
    }
}
