package io.myriad.api.custom;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;

/**
 * Coerces the metadata of custom resources and of embedded resources to a valid {@code ObjectMeta}, regardless of their
 * schema.
 */
public final class EmbeddedObjects {
    private static final String QUOTE = "\"";

    private EmbeddedObjects() {}

    /** Lazily loads the type {@code PartialObjectMetadata}. */
    private static final class Holder {
        static final ObjectType TYPE = type();

        private static ObjectType type() {
            ObjectType type = Schema.builtin()
                    .kind(new GroupVersionKind("meta.k8s.io", "v1", "PartialObjectMetadata"));
            if (type == null) {
                throw new IllegalStateException("the schema tables lack PartialObjectMetadata");
            }
            return type;
        }
    }

    /**
     * Coerces the metadata of an object and of its embedded resources, in place.
     *
     * @param schema the schema of the whole resource
     * @param problems receives strict decoding errors, such as {@code unknown field "metadata.x"}
     * @throws StatusException 400 if any metadata is malformed
     */
    public static void coerce(JsonNode value, Structural schema, @Nullable List<String> problems) {
        coerce(value, schema, "", problems);
    }

    private static void coerce(JsonNode value, Structural schema, String path, @Nullable List<String> problems) {
        if (value instanceof ObjectNode object) {
            if (schema.embedded() && object.has("metadata")) {
                coerceMetadata(object, path, problems);
            }
            object.forEachEntry((name, field) -> {
                Structural below = field.isContainer() ? schema.field(name) : null;
                if (below != null && below.hasEmbedded() && !(schema.embedded() && Structural.isMeta(name))) {
                    coerce(field, below, path.isEmpty() ? name : path + "." + name, problems);
                }
            });
        } else if (value.isArray() && schema.items() != null) {
            Structural items = schema.items();
            for (int i = 0; i < value.size(); i++) {
                coerce(value.get(i), items, path + "[" + i + "]", problems);
            }
        }
    }

    private static void coerceMetadata(ObjectNode object, String path, @Nullable List<String> problems) {
        ObjectNode alone = JsonNodes.FACTORY.objectNode();
        alone.set("metadata", object.path("metadata"));
        JsonReader.Parsed parsed = JsonReader.reread(alone, Holder.TYPE);
        JsonNode metadata = parsed.object().get("metadata");
        if (metadata == null) {
            object.remove("metadata");
        } else {
            if (metadata instanceof ObjectNode fields) {
                fields.removeIf(value -> value.isContainer() && value.isEmpty());
            }
            object.set("metadata", metadata);
        }
        if (problems != null) {
            parsed.problems().forEach(problem -> problems.add(
                    path.isEmpty() ? problem : problem.replaceFirst(QUOTE, QUOTE + path.replace("$", "") + ".")));
        }
    }
}
