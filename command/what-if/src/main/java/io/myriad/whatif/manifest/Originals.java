package io.myriad.whatif.manifest;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.patch.ClientSideApply;
import io.myriad.importer.copy.Key;

/** Keeps the objects that manifests replace, as the source has them before the import adapts them. */
public final class Originals {
    /** The candidates by kind and name. Whether a kind has namespaces is not known while the source is read. */
    private final Map<Key, List<ObjectNode>> byName = new HashMap<>();

    public Originals(List<ObjectNode> manifests) {
        manifests.forEach(manifest -> byName.put(withoutNamespace(manifest), new ArrayList<>(1)));
    }

    /** Returns the originals after these manifests have been applied. */
    public synchronized Originals after(List<ObjectNode> applied) {
        Originals next = new Originals(List.of());
        byName.forEach((key, candidates) -> next.byName.put(key, new ArrayList<>(candidates)));
        for (ObjectNode manifest : applied) {
            List<ObjectNode> candidates = next.byName.computeIfAbsent(withoutNamespace(manifest),
                    _ -> new ArrayList<>(1));
            candidates.removeIf(candidate -> replaces(manifest, candidate));
            ObjectNode original = manifest.deepCopy();
            if (original.path("metadata").path("annotations") instanceof ObjectNode annotations) {
                annotations.remove(ClientSideApply.ANNOTATION);
            }
            candidates.add(original);
        }
        return next;
    }

    private static Key withoutNamespace(JsonNode object) {
        return new Key(object.path("kind").stringValue(""), "", object.path("metadata").path("name").stringValue(""));
    }

    /** Copies an object of the source, if a manifest may replace it. */
    public synchronized void offer(ObjectNode object) {
        List<ObjectNode> candidates = byName.get(withoutNamespace(object));
        if (candidates != null) {
            candidates.add(object.deepCopy());
        }
    }

    /**
     * Pairs a manifest with its original.
     *
     * @throws StatusException if the original's last-applied annotation is invalid
     */
    public Revision revision(ObjectNode manifest) {
        return new Revision(manifest, of(manifest).orElse(null));
    }

    /** Returns the object that a manifest replaces; of duplicates, the one that the import takes. */
    public synchronized Optional<ObjectNode> of(ObjectNode manifest) {
        return byName.getOrDefault(withoutNamespace(manifest), List.of()).stream()
                .filter(candidate -> replaces(manifest, candidate))
                .max(Comparator
                        .comparingLong(candidate -> candidate.path("metadata").path("resourceVersion").asLong(0)));
    }

    private static boolean replaces(JsonNode manifest, JsonNode candidate) {
        return group(candidate).equals(group(manifest))
                && (namespace(candidate).equals(namespace(manifest)) || isStoredWithoutNamespace(candidate));
    }

    private static String group(JsonNode object) {
        String apiVersion = object.path("apiVersion").stringValue("");
        return apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
    }

    /** Returns the namespace that an object has if its kind has namespaces. */
    public static String namespace(JsonNode object) {
        String namespace = object.path("metadata").path("namespace").stringValue("");
        return namespace.isEmpty() ? "default" : namespace;
    }

    private static boolean isStoredWithoutNamespace(JsonNode object) {
        return object.path("metadata").has("resourceVersion") && !object.path("metadata").has("namespace");
    }
}
