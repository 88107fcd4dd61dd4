package io.myriad.check.input;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.hollow.command.PodFields;
import io.myriad.local.cluster.Cluster;
import io.myriad.throwaway.Manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The pod whose place the operator's process takes. The API server must have validated its manifests.
 *
 * @param container the operator's container, or a missing node
 * @param neighbors the manifests of the pod's namespace
 */
public record OperatorPod(ObjectNode object, JsonNode container, List<Manifest> neighbors) {
    static final String CONFIG_MAP = "ConfigMap";
    static final String SECRET = "Secret";

    /** Returns the pod of a template, which is named like its ServiceAccount and has the loopback address. */
    static OperatorPod of(JsonNode template, Installation installation, List<Manifest> neighbors) {
        ObjectNode pod = Manifest.newObject("v1", "Pod", installation.serviceAccount());
        ObjectNode metadata = pod.withObjectProperty("metadata").put("namespace", installation.namespace());
        template.path("metadata").forEachEntry(metadata::putIfAbsent);
        ObjectNode spec = pod.putObject("spec").put("serviceAccountName", installation.serviceAccount());
        template.path("spec").forEachEntry(spec::putIfAbsent);
        pod.putObject("status").put("podIP", Cluster.ADDRESS).putArray("podIPs").addObject().put("ip", Cluster.ADDRESS);
        return new OperatorPod(pod, installation.container(), neighbors);
    }

    /** Returns the content of a ConfigMap or Secret, if the manifests have it. */
    Optional<Map<String, byte[]>> data(String kind, String name) {
        return neighbors.reversed().stream().filter(each -> each.kind().equals(kind) && each.name().equals(name))
                .findFirst().map(manifest -> {
                    Map<String, byte[]> data = new TreeMap<>();
                    manifest.object().path(kind.equals(SECRET) ? "data" : "binaryData")
                            .forEachEntry((key, value) -> data.put(key, Base64.getMimeDecoder().decode(text(value))));
                    manifest.object().path(kind.equals(SECRET) ? "stringData" : "data")
                            .forEachEntry((key, value) -> data.put(key, text(value).getBytes(UTF_8)));
                    return data;
                });
    }

    private static String text(JsonNode value) {
        return value.stringValue("");
    }

    /** Resolves a {@code fieldRef} or {@code resourceFieldRef}; empty if only a pod on a node has the value. */
    Optional<String> downwardValue(JsonNode source) {
        if (source.hasNonNull("fieldRef")) {
            String path = text(source.path("fieldRef").path("fieldPath"));
            return Optional.of(PodFields.field(object, path))
                    .filter(value -> !value.isEmpty() || path.matches("metadata\\.(labels|annotations).*"));
        }
        JsonNode reference = source.path("resourceFieldRef");
        ObjectNode named = object.path("spec").path("containers").valueStream()
                .filter(each -> each.path("name").equals(reference.path("containerName"))).findFirst().orElse(container)
                .asObject().deepCopy();
        JsonNode limits = named.path("resources").path("limits");
        // A request defaults to the limit, and a limit to what the node can allocate.
        limits.forEachEntry(named.withObjectProperty("resources").withObjectProperty("requests")::putIfAbsent);
        String resource = text(reference.path("resource"));
        return resource.startsWith("requests.") || limits.hasNonNull(resource.replaceFirst("^limits\\.", ""))
                ? Optional.of(PodFields.value(object, named, source))
                : Optional.empty();
    }
}
