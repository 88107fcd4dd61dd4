package io.myriad.whatif.manifest;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.value.Names;
import io.myriad.importer.copy.Key;
import io.myriad.whatif.source.PodSpecs;

/**
 * A pod's need for a ConfigMap or Secret.
 *
 * @param key the needed key; empty if the object only has to exist
 */
public record DataReference(Key object, String key) {
    static final String CONFIG_MAP = "ConfigMap";
    static final String SECRET = "Secret";

    /** Returns the references of a pod, or of the template of a workload. */
    public static List<DataReference> allOf(String namespace, JsonNode object) {
        List<DataReference> all = new ArrayList<>();
        visit(namespace, PodSpecs.pod(object).path("spec"), (source, references) -> all.addAll(references));
        return all;
    }

    /** Visits each source of variables or mounted files that is not optional, with its references. */
    static void visit(String namespace, JsonNode spec, BiConsumer<ObjectNode, List<DataReference>> visitor) {
        BiConsumer<String, JsonNode> sources = (kind, source) -> {
            String name = source.path("name").stringValue(source.path("secretName").stringValue(""));
            if (!name.isEmpty() && !source.path("optional").asBoolean(false)) {
                List<String> keys = source.findValuesAsString("key");
                visitor.accept(source.asObject(), (keys.isEmpty() ? List.of("") : keys).stream()
                        .map(key -> new DataReference(new Key(kind, namespace, name), key)).toList());
            }
        };
        Set<String> mounted = new HashSet<>();
        for (String list : List.of("initContainers", "containers")) {
            for (JsonNode container : spec.path(list)) {
                mounted.addAll(container.path("volumeMounts").findValuesAsString("name"));
                container.path("envFrom").forEach(from -> {
                    sources.accept(CONFIG_MAP, from.path("configMapRef"));
                    sources.accept(SECRET, from.path("secretRef"));
                });
                container.path("env").forEach(variable -> {
                    sources.accept(CONFIG_MAP, variable.path("valueFrom").path("configMapKeyRef"));
                    sources.accept(SECRET, variable.path("valueFrom").path("secretKeyRef"));
                });
            }
        }
        spec.path("volumes").valueStream().filter(volume -> mounted.contains(volume.path("name").stringValue("")))
                .filter(volume -> !volume.path("name").stringValue("").startsWith(Names.TOKEN_VOLUME_PREFIX))
                .flatMap(volume -> Stream.concat(Stream.of(volume),
                        volume.path("projected").path("sources").valueStream()))
                .forEach(volume -> {
                    sources.accept(CONFIG_MAP, volume.path("configMap"));
                    sources.accept(SECRET, volume.path("secret"));
                });
    }

    /** Whether a ConfigMap or Secret has the key. */
    public boolean isResolvedBy(ObjectView data) {
        return data.isPresent()
                && (key.isEmpty() || data.at("data").at(key).isPresent() || data.at("binaryData").at(key).isPresent());
    }

    @Override
    public String toString() {
        return key.isEmpty() ? object.toString() : "key " + key + " of " + object;
    }
}
