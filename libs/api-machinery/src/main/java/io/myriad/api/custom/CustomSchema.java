package io.myriad.api.custom;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.schema.ObjectType;

/** The compiled schema of one version of a custom resource. Immutable and thread-safe. */
public final class CustomSchema {
    private final Structural structural;
    private final ObjectType type;
    private final SchemaValidator rules;
    private final boolean preservesEverything;

    private CustomSchema(Structural structural, ObjectType type, SchemaValidator rules, boolean preservesEverything) {
        this.structural = structural;
        this.type = type;
        this.rules = rules;
        this.preservesEverything = preservesEverything;
    }

    /**
     * Compiles a schema.
     *
     * @param typeName the name for the compiled type
     * @param schema the version's {@code openAPIV3Schema}, or a missing node
     * @param preservesEverything whether pruning is disabled, as with {@code preserveUnknownFields} of v1beta1
     *         definitions
     */
    public static CustomSchema compile(String typeName, JsonNode schema, boolean preservesEverything) {
        Structural structural = Structural.of(schema).asResource();
        return new CustomSchema(structural, CustomTypes.compile(typeName, structural), SchemaValidator.of(schema),
                preservesEverything);
    }

    /** Returns the structural schema of the whole resource. */
    public Structural structural() {
        return structural;
    }

    /** Returns the type used for server-side apply, patches and field selectors. */
    public ObjectType type() {
        return type;
    }

    /**
     * Applies defaults, coerces the metadata and prunes unknown fields, in place.
     *
     * @return the strict decoding errors, such as {@code unknown field "spec.x"}
     * @throws io.myriad.api.StatusException 400 if the metadata is malformed
     */
    public List<String> conform(ObjectNode object) {
        List<String> problems = defaultAndPrune(object);
        Defaulting.removeNulls(object, structural);
        return problems;
    }

    /**
     * Like {@link #conform}, for the result of a server-side apply. As in upstream, a null in a non-nullable field is
     * not dropped, so that {@link #check(ObjectNode)} rejects it.
     */
    public List<String> conformApplied(ObjectNode object) {
        List<String> problems = defaultAndPrune(object);
        Defaulting.removeUntypedNulls(object, structural);
        return problems;
    }

    private List<String> defaultAndPrune(ObjectNode object) {
        Defaulting.apply(object, structural);
        Set<String> problems = new LinkedHashSet<>();
        List<String> found = new ArrayList<>();
        EmbeddedObjects.coerce(object, structural, found);
        problems.addAll(found);
        if (!preservesEverything) {
            List<String> unknown = new ArrayList<>();
            Pruning.prune(object, structural, unknown);
            new TreeSet<>(unknown).forEach(path -> problems.add("unknown field \"" + path + "\""));
        }
        return List.copyOf(problems);
    }

    /** Like {@link #conform}, for an object read from storage. Unknown fields are not reported. */
    public void conformStored(ObjectNode object) {
        Defaulting.apply(object, structural);
        if (!preservesEverything) {
            Pruning.prune(object, structural, null);
        }
        Defaulting.removeNulls(object, structural);
    }

    /** Prunes unknown fields without defaulting or coercion. */
    public void prune(ObjectNode object) {
        if (!preservesEverything) {
            Pruning.prune(object, structural, null);
        }
    }

    /** Validates an object's values and list types against the schema. */
    public List<FieldError> check(ObjectNode object) {
        List<FieldError> errors = new ArrayList<>(rules.check(object, ""));
        errors.addAll(ListTypes.check(object, structural, ""));
        return errors;
    }

    /** Validates an update with ratcheting: errors in unchanged values are ignored. */
    public List<FieldError> check(ObjectNode object, ObjectNode old) {
        List<FieldError> errors = new ArrayList<>(
                rules.check(object, "", () -> new CorrelatedObject(object, old, structural)));
        errors.addAll(checkLists(object, old));
        return errors;
    }

    /** Validates a status update with ratcheting. */
    public List<FieldError> checkStatus(ObjectNode object, ObjectNode old) {
        JsonNode status = object.get("status");
        SchemaValidator below = rules.field("status");
        List<FieldError> errors = new ArrayList<>();
        if (status != null && below != null) {
            errors.addAll(below.check(status, "status",
                    () -> new CorrelatedObject(object, old, structural).field("status")));
        }
        errors.addAll(checkLists(object, old));
        return errors;
    }

    /** Validates the list types, unless the stored object violates them already. */
    private List<FieldError> checkLists(ObjectNode object, ObjectNode old) {
        List<FieldError> errors = ListTypes.check(object, structural, "");
        return errors.isEmpty() || ListTypes.check(old, structural, "").isEmpty() ? errors : List.of();
    }
}
