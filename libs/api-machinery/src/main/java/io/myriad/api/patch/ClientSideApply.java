package io.myriad.api.patch;

import java.nio.charset.StandardCharsets;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Shape;
import io.myriad.api.tree.JsonNodes;

/**
 * Client-side {@code kubectl apply}. It sets what a manifest has, removes what only the previously applied manifest
 * had, and keeps what other clients have added. The previous manifest is in an annotation of the live object.
 */
public final class ClientSideApply {
    /** The annotation that holds the manifest that was applied last. */
    public static final String ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration";

    private ClientSideApply() {}

    /**
     * Returns the object that kubectl's create or patch request leads to, before the API server decodes, defaults and
     * validates it. The arguments are not modified, and share nothing with the result.
     *
     * @param live the stored object in the manifest's version, or null to create one. If it lacks the annotation,
     *         only the manifest's nulls and {@code retainKeys} strategies remove fields
     * @param manifest the object to apply, including the namespace that kubectl would fill in
     * @param type the built-in type, or null for a custom resource, whose lists are replaced instead of merged
     * @throws StatusException 400 if the annotation is not a JSON object, or an element of a merged list lacks its
     *         merge key
     */
    public static ObjectNode apply(@Nullable ObjectNode live, ObjectNode manifest, @Nullable ObjectType type) {
        ObjectNode annotated = annotated(manifest);
        if (live == null) {
            // kubectl drops nulls from a new object, as a patch would.
            return MergePatch.apply(JsonNodes.FACTORY.objectNode(), annotated);
        }
        JsonNode previous = lastApplied(live);
        ObjectNode result = type == null
                ? MergePatch.apply(live, ThreeWayMergePatch.create(previous, annotated, live))
                : StrategicMergePatch.apply(live,
                        ThreeWayStrategicPatch.create(previous, annotated, live, new Shape.Structure(type)), type);
        return result.deepCopy();
    }

    /** Returns a manifest in the format of the annotation: compact JSON with sorted keys, and a line break. */
    public static String annotationValue(ObjectNode manifest) {
        return new String(JsonWriter.write(sorted(manifest)), StandardCharsets.UTF_8) + "\n";
    }

    private static ObjectNode annotated(ObjectNode manifest) {
        ObjectNode copy = manifest.deepCopy();
        // kubectl records an empty map for a manifest without annotations, so that the next patch cannot remove the map.
        ObjectNode annotations = objectAt(objectAt(copy, "metadata"), "annotations");
        annotations.remove(ANNOTATION);
        // kubectl reads annotations as strings, so a null does not remove one.
        for (String name : annotations.propertyNames().stream().toList()) {
            if (annotations.path(name).isNull()) {
                annotations.put(name, "");
            }
        }
        annotations.put(ANNOTATION, annotationValue(copy));
        return copy;
    }

    private static ObjectNode objectAt(ObjectNode parent, String name) {
        return parent.get(name) instanceof ObjectNode object ? object : parent.putObject(name);
    }

    private static JsonNode lastApplied(ObjectNode live) {
        String text = live.path("metadata").path("annotations").path(ANNOTATION).asString("");
        if (text.isEmpty()) {
            return live.objectNode();
        }
        try {
            return JsonReader.read(text.getBytes(StandardCharsets.UTF_8), null).object();
        } catch (StatusException e) {
            throw PatchFailures.malformed("the annotation " + ANNOTATION + " is invalid: " + e.getMessage());
        }
    }

    private static JsonNode sorted(JsonNode value) {
        if (value instanceof ObjectNode object) {
            ObjectNode sorted = object.objectNode();
            object.properties().stream().sorted(Map.Entry.comparingByKey())
                    .forEach(field -> sorted.set(field.getKey(), sorted(field.getValue())));
            return sorted;
        }
        if (value instanceof ArrayNode list) {
            ArrayNode sorted = list.arrayNode(list.size());
            list.forEach(element -> sorted.add(sorted(element)));
            return sorted;
        }
        return value;
    }
}
