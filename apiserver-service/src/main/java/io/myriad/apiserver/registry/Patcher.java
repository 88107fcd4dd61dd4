package io.myriad.apiserver.registry;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.codec.GoText;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.JsonSyntax;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.api.patch.JsonPatch;
import io.myriad.api.patch.MergePatch;
import io.myriad.api.patch.StrategicMergePatch;
import io.myriad.apiserver.storage.StoredKind;

/**
 * Applies a patch of any of the four types to an object.
 *
 * <p>Status patches of pods are the most expensive of the frequent writes, so they copy the stored spec without
 * decoding it. The resulting managed fields are not cached: they contain the pod's IP address, and computing a key
 * would take over half of the time that a cache could save.
 */
public final class Patcher {
    private static final String MANAGED_FIELDS = "managedFields";
    private static final String SPEC = "spec";
    private static final String NO_JSON = "invalid JSON patch";

    private final FieldOwnership ownership;

    Patcher(FieldOwnership ownership) {
        this.ownership = ownership;
    }

    /**
     * Parses a patch.
     *
     * @param force whether an apply takes ownership of conflicting fields
     * @return the update that applies the patch
     * @throws StatusException 400 if the patch is malformed
     */
    public Updater.Change parse(PatchType type, byte[] patch, ServedResource resource, boolean force,
            WriteRequest request) {
        Updater.Change change = switch (type) {
            case JSON -> jsonPatch(patch, resource, request);
            case MERGE -> mergePatch(patch, resource, request);
            case STRATEGIC -> strategicMergePatch(patch, resource, request);
            case APPLY -> apply(patch, resource, force, request);
        };
        return new Updater.Change() {
            @Override
            public ObjectNode apply(@Nullable ObjectNode existing) {
                return change.apply(existing);
            }

            /** A JSON patch can append to a list, and a resource version makes any patch conditional. */
            @Override
            public boolean isIdempotent() {
                return type != PatchType.JSON && !new String(patch, StandardCharsets.UTF_8).contains("resourceVersion");
            }
        };
    }

    private Updater.Change jsonPatch(byte[] text, ServedResource resource, WriteRequest request) {
        JsonNode patch;
        try {
            patch = JsonMapper.shared().readTree(text);
        } catch (JacksonException e) {
            throw new StatusException(Status.badRequest(NO_JSON));
        }
        if (!(patch instanceof ArrayNode)) {
            throw new StatusException(
                    Status.badRequest("error decoding patch: JSON patch must be an array of operations"));
        }
        List<String> problems = JsonPatch.problems(patch);
        return existing -> {
            JsonNode patched = JsonPatch.apply(present(existing, resource, request), patch);
            return typed(patched, null, false, resource, existing, problems, request);
        };
    }

    private static JsonReader.Parsed read(byte[] text) {
        try {
            return JsonReader.read(text, null);
        } catch (StatusException e) {
            throw JsonSyntax.error(text) == null ? e : new StatusException(Status.badRequest(NO_JSON));
        }
    }

    private Updater.Change mergePatch(byte[] text, ServedResource resource, WriteRequest request) {
        JsonReader.Parsed patch = read(text);
        return existing -> {
            ObjectNode patched = MergePatch.apply(present(existing, resource, request), patch.object());
            return typed(patched, null, true, resource, existing, patch.problems(), request);
        };
    }

    private Updater.Change strategicMergePatch(byte[] text, ServedResource resource, WriteRequest request) {
        JsonReader.Parsed patch = read(text);
        return existing -> {
            ObjectNode patched = StrategicMergePatch.apply(present(existing, resource, request), patch.object(),
                    resource.type());
            if (!resource.custom()) {
                // A patch cannot change the type of the object.
                patched.put("apiVersion", resource.kind().apiVersion()).put("kind", resource.kind().kind());
            }
            return typed(patched, patch.object(), true, resource, existing, patch.problems(), request);
        };
    }

    private Updater.Change apply(byte[] text, ServedResource resource, boolean force, WriteRequest request) {
        JsonReader.Parsed configuration = YamlReader.read(text, null);
        return existing -> {
            ObjectNode merged = ownership.apply(resource, existing, configuration.object(), force, request);
            reportDuplicates(configuration.problems(), request);
            resource.applyDefaults(merged);
            return merged;
        };
    }

    /** Reports duplicate keys as {@code fieldValidation} requires; the last occurrence wins. */
    private static void reportDuplicates(List<String> problems, WriteRequest request) {
        if (problems.isEmpty() || request.fieldValidation() == FieldValidation.IGNORE) {
            return;
        }
        String message = "error converting YAML to JSON: yaml: unmarshal errors:\n  " + String.join("\n  ", problems);
        if (request.fieldValidation() == FieldValidation.STRICT) {
            throw new StatusException(Status.badRequest("error strict decoding patch: " + message));
        }
        request.warnings().accept(message);
    }

    private static ObjectNode present(@Nullable ObjectNode existing, ServedResource resource, WriteRequest request) {
        if (existing == null) {
            throw resource.notFound(request.name());
        }
        return existing;
    }

    /**
     * Decodes the result of a patch as the resource's kind.
     *
     * @param strategic the patch if it is a strategic merge patch, whose errors quote the patch instead of the result
     * @param merged whether the patch is a merge patch, whose result shares the unchanged nodes of the stored object
     */
    private ObjectNode typed(JsonNode patched, @Nullable ObjectNode strategic, boolean merged, ServedResource resource,
            @Nullable ObjectNode existing, List<String> patchProblems, WriteRequest request) {
        JsonReader.Parsed parsed;
        JsonNode storedSpec = untouchedSpec(patched, resource, existing, request);
        try {
            if (!(patched instanceof ObjectNode tree)) {
                parsed = resource.read(JsonWriter.write(patched));
            } else if (merged && resource.form().encoding() == StoredKind.Encoding.PROTOBUF) {
                parsed = readTree(tree, resource, existing, storedSpec);
            } else {
                parsed = resource.reread(tree);
            }
        } catch (StatusException e) {
            throw strategic != null && patched instanceof ObjectNode tree
                    ? invalidPatch(GoText.value(strategic), conversionError(tree, resource, e))
                    : invalidPatch(patched.toString(), e.status().message());
        }
        ObjectNode object = parsed.object();
        if (!resource.custom()) {
            completeKind(resource, object, request);
        }
        resource.ignoreKindOfStatus(object, request);
        requireKind(resource, object);
        List<String> problems = new ArrayList<>(patchProblems);
        problems.addAll(parsed.problems());
        switch (problems.isEmpty() ? FieldValidation.IGNORE : request.fieldValidation()) {
            case IGNORE -> {}
            case WARN -> problems.forEach(request.warnings());
            case STRICT -> throw invalidPatch(strategic == null ? patched.toString() : GoText.value(strategic),
                    "strict decoding error: " + String.join(", ", problems));
        }
        ObjectNode before = existing;
        if (storedSpec != null && existing != null) {
            object.remove(SPEC);
            before = existing.objectNode().setAll(existing);
            before.remove(SPEC);
        }
        try {
            resource.applyDefaults(object);
        } catch (StatusException e) {
            throw invalidPatch(patched.toString(), e.status().message());
        }
        ownership.recordUpdate(resource, before, object, request);
        if (storedSpec != null) {
            object.set(SPEC, storedSpec);
        }
        return object;
    }

    /**
     * Returns the stored spec if a status patch left it untouched, otherwise null. Such a spec needs no decoding,
     * defaulting or field ownership update.
     */
    private static @Nullable JsonNode untouchedSpec(JsonNode patched, ServedResource resource,
            @Nullable ObjectNode existing, WriteRequest request) {
        JsonNode spec = patched.get(SPEC);
        return existing != null && spec == existing.get(SPEC) && request.subresource().equals("status")
                && resource.strategy().statusStandsAlone() ? spec : null;
    }

    /** Decodes the tree by its type, skipping the unchanged parts: the large managed fields and, if given, the spec. */
    private static JsonReader.Parsed readTree(ObjectNode tree, ServedResource resource, @Nullable ObjectNode existing,
            @Nullable JsonNode storedSpec) {
        JsonNode managed = tree.path("metadata").get(MANAGED_FIELDS);
        if (managed == null || existing == null
                || !managed.equals(existing.path("metadata").get(MANAGED_FIELDS))) {
            return JsonReader.read(tree, resource.type());
        }
        ObjectNode rest = tree.objectNode().setAll(tree);
        ObjectNode metadata = tree.objectNode().setAll((ObjectNode) tree.path("metadata"));
        metadata.remove(MANAGED_FIELDS);
        rest.set("metadata", metadata);
        if (storedSpec != null) {
            rest.putObject(SPEC); // placeholder that preserves the field order
        }
        JsonReader.Parsed parsed = JsonReader.read(rest, resource.type());
        if (parsed.object().get("metadata") instanceof ObjectNode read) {
            read.set(MANAGED_FIELDS, managed);
        }
        if (storedSpec != null) {
            parsed.object().set(SPEC, storedSpec);
        }
        return parsed;
    }

    /** As upstream, a kind removed by the patch defaults to the resource's, but a missing apiVersion is an error. */
    private static void completeKind(ServedResource resource, ObjectNode object, WriteRequest request) {
        if (object.path("apiVersion").asString("").isEmpty()) {
            throw new StatusException(Status.badRequest("the name of the object (" + request.name()
                    + " based on URL) was undeterminable: name must be provided"));
        }
        if (object.path("kind").asString("").isEmpty()) {
            object.put("kind", resource.kind().kind());
        }
    }

    private static void requireKind(ServedResource resource, ObjectNode object) {
        GroupVersionKind kind = GroupVersionKind.of(object.path("apiVersion").asString(""),
                object.path("kind").asString(""));
        if (!kind.equals(resource.kind())) {
            throw invalidPatch(object.toString(), "the patch creates a " + kind + " of a " + resource.kind());
        }
    }

    private static String conversionError(ObjectNode tree, ServedResource resource, StatusException malformed) {
        try {
            JsonReader.convert(tree, resource.type());
        } catch (StatusException e) {
            return e.status().message();
        }
        return malformed.status().message();
    }

    private static StatusException invalidPatch(String shown, String reason) {
        return new StatusException(Status.invalid(new GroupVersionKind("", "", ""), "",
                List.of(FieldError.invalid("patch", shown, reason))));
    }
}
