package io.myriad.whatif.manifest;

import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.patch.ClientSideApply;
import io.myriad.api.schema.Schema;
import io.myriad.api.value.JsonValues;
import io.myriad.importer.copy.Key;
import io.myriad.importer.copy.RemoteServers;

import static java.nio.charset.StandardCharsets.UTF_8;

/** A manifest, and the object that it replaces as the source has it. */
public final class Revision {
    private static final List<String> VERSION_LABELS = List.of("helm.sh/chart", "chart", "app.kubernetes.io/version");

    private final ObjectNode manifest;
    /** Empty if the source has no such object. */
    private final ObjectNode original;
    private final LastApplied lastApplied;

    /**
     * @param original null if the source has no such object
     * @throws StatusException if its last-applied annotation is invalid
     */
    Revision(ObjectNode manifest, @Nullable ObjectNode original) {
        this.manifest = normalized(manifest);
        this.original = original == null ? manifest.objectNode() : normalized(original);
        LastApplied last = original == null ? new LastApplied(manifest.objectNode(), true) : LastApplied.of(original);
        this.lastApplied = new LastApplied(normalized(last.manifest()), last.known());
    }

    /** Returns a copy without the fields that do not describe the desired state, and without {@code stringData}. */
    private static ObjectNode normalized(ObjectNode object) {
        ObjectNode copy = object.deepCopy().without("status");
        ObjectNode metadata = copy.withObjectProperty("metadata").remove(List.of("namespace", "uid", "resourceVersion",
                "generation", "creationTimestamp", "managedFields", "selfLink"));
        if (metadata.path("annotations") instanceof ObjectNode annotations) {
            annotations.remove(ClientSideApply.ANNOTATION);
        }
        Stream.of("labels", "annotations")
                .filter(field -> metadata.path(field).isObject() || metadata.path(field).isNull())
                .filter(field -> metadata.path(field).isEmpty()).forEach(metadata::remove);
        JsonNode strings = copy.path("stringData");
        if (Key.of(copy).kind().equals("Secret") && strings.isObject()
                && strings.valueStream().allMatch(JsonNode::isString)
                && (copy.path("data").isObject() || !copy.hasNonNull("data"))) {
            strings.forEachEntry((name, value) -> copy.withObjectProperty("data").put(name,
                    Base64.getEncoder().encodeToString(value.stringValue().getBytes(UTF_8))));
            copy.remove("stringData");
        }
        // Certificates are generated for each rendering, or injected later.
        if (RemoteServers.isRegistration(object)) {
            copy.findParents("caBundle").forEach(parent -> parent.asObject().remove("caBundle"));
        }
        return copy;
    }

    /** Whether the manifest neither sets nor removes anything. If not, it may still differ only in its notation. */
    public boolean isUnchanged() {
        return isUnchanged(manifest);
    }

    /** Like {@link #isUnchanged()}, given the manifest with the API server's defaults. */
    public boolean isUnchanged(ObjectNode defaulted) {
        return !original.isEmpty() && Fields.contains(original, manifest)
                && Fields.contains(normalized(defaulted), lastApplied.manifest());
    }

    /** Whether it is known which fields the manifest removes. */
    public boolean areRemovalsKnown() {
        return lastApplied.known();
    }

    /** Returns the object to create. */
    public ObjectNode created() {
        return merge(null, manifest.deepCopy());
    }

    /**
     * Returns what the manifest makes of the copy's object. The import's adaptations stay, unless the manifest changes
     * their fields.
     *
     * @param removing whether the fields that only the last applied manifest has are removed
     */
    public ObjectNode appliedTo(ObjectNode live, boolean removing) {
        ObjectNode annotated = live.deepCopy();
        annotated.withObjectProperty("metadata").withObjectProperty("annotations").put(ClientSideApply.ANNOTATION,
                removing ? lastApplied.manifest().toString() : "{}");
        ObjectNode aligned = manifest.deepCopy();
        align(aligned, original, live);
        if (hasConversionWebhook(original) && !hasConversionWebhook(live)) {
            RemoteServers.removeConversionWebhook(aligned);
        }
        return merge(annotated, aligned);
    }

    private static boolean hasConversionWebhook(JsonNode definition) {
        return definition.path("spec").path("conversion").has("webhook");
    }

    /** Replaces the values that are unchanged by those of the copy. */
    private static void align(ObjectNode wanted, JsonNode before, JsonNode live) {
        for (String name : List.copyOf(wanted.propertyNames())) {
            if (wanted.path(name) instanceof ObjectNode child && live.path(name).isObject()) {
                align(child, before.path(name), live.path(name));
            } else if (JsonValues.equal(wanted.path(name), before.path(name))) {
                if (live.has(name)) {
                    wanted.set(name, live.path(name).deepCopy());
                } else {
                    wanted.remove(name);
                }
            }
        }
    }

    private static ObjectNode merge(@Nullable ObjectNode live, ObjectNode wanted) {
        ObjectNode merged = ClientSideApply.apply(live, wanted, Schema.builtin().kind(Key.kindOf(wanted)));
        // Only kubectl needs the annotation, and a large object would exceed the limit on annotations with it.
        merged.withObjectProperty("metadata").withObjectProperty("annotations").remove(ClientSideApply.ANNOTATION);
        return merged;
    }

    /** Returns the paths of the fields that the manifest sets to other values than an object has, or removes. */
    public List<String> differences(ObjectNode live) {
        return Stream.concat(Fields.missing(manifest, original.isEmpty() ? live : original).stream(),
                lastApplied.known() ? Fields.missing(lastApplied.manifest(), manifest).stream() : Stream.empty())
                .distinct().toList();
    }

    /** Whether two states of an object differ in more than the labels that name the version of its chart. */
    public static boolean differ(ObjectNode before, ObjectNode after) {
        ObjectNode one = withoutVersion(before);
        ObjectNode other = withoutVersion(after);
        return !lost(one, other).isEmpty() || !lost(other, one).isEmpty();
    }

    private static ObjectNode withoutVersion(ObjectNode object) {
        ObjectNode copy = object.deepCopy();
        copy.withObjectProperty("metadata").withObjectProperty("labels").remove(VERSION_LABELS);
        return copy;
    }

    /** Returns the paths of the fields that one state of an object has, and another lacks or has with other values. */
    public static List<String> lost(ObjectNode before, ObjectNode after) {
        return Fields.missing(normalized(before), normalized(after));
    }
}
