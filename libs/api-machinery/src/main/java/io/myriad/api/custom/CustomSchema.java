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
    private final ValueRules rules;
    private final boolean preservesEverything;

    private CustomSchema(Structural structural, ObjectType type, ValueRules rules, boolean preservesEverything) {
        this.structural = structural;
        this.type = type;
        this.rules = rules;
        this.preservesEverything = preservesEverything;
    }

    /**
     * Compiles a schema.
     *
     * @param typeName the name of the type of its objects
     * @param schema the version's {@code openAPIV3Schema}, or a missing node
     * @param preservesEverything whether nothing is pruned, as definitions from before v1 may demand
     */
    public static CustomSchema compile(String typeName, JsonNode schema, boolean preservesEverything) {
        Structural structural = Structural.of(schema).asResource();
        return new CustomSchema(structural, CustomTypes.compile(typeName, structural), ValueRules.of(schema),
                preservesEverything);
    }

    /** The structure, as that of a whole API object. */
    public Structural structural() {
        return structural;
    }

    /** The type for apply, patches and field selectors. */
    public ObjectType type() {
        return type;
    }

    /**
     * Gives an object its defaults, brings its metadata into form and takes away what the schema does not know, in
     * place.
     *
     * @return what strict decoding has to say: {@code unknown field "spec.x"}
     * @throws io.myriad.api.StatusException 400 when the metadata is none
     */
    public List<String> conform(ObjectNode object) {
        List<String> problems = conformApplied(object);
        Defaulting.removeNulls(object, structural);
        return problems;
    }

    /**
     * The same for what server-side apply has merged. As in upstream, a null that is no value is not taken for absent there: it
     * stays for {@link #check(ObjectNode)} to reject.
     */
    public List<String> conformApplied(ObjectNode object) {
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
        Defaulting.removeUntypedNulls(object, structural);
        return List.copyOf(problems);
    }

    /** The same for an object from the store, where nobody is told. */
    public void conformStored(ObjectNode object) {
        Defaulting.apply(object, structural);
        if (!preservesEverything) {
            Pruning.prune(object, structural, null);
        }
        Defaulting.removeNulls(object, structural);
    }

    /** Takes away what the schema does not know, and nothing else. */
    public void prune(ObjectNode object) {
        if (!preservesEverything) {
            Pruning.prune(object, structural, null);
        }
    }

    /** What is wrong with the values of an object and its lists. */
    public List<FieldError> check(ObjectNode object) {
        List<FieldError> errors = new ArrayList<>(rules.check(object, ""));
        errors.addAll(ListTypes.check(object, structural, ""));
        return errors;
    }

    /** As {@link #check(ObjectNode)} for a change: values that have not changed may stay what they were. */
    public List<FieldError> check(ObjectNode object, ObjectNode old) {
        List<FieldError> errors = new ArrayList<>(
                rules.check(object, "", () -> new Correlated(object, old, structural)));
        if (ListTypes.check(old, structural, "").isEmpty()) {
            errors.addAll(ListTypes.check(object, structural, ""));
        }
        return errors;
    }

    /** As {@link #check(ObjectNode, ObjectNode)} for a change of the status alone. */
    public List<FieldError> checkStatus(ObjectNode object, ObjectNode old) {
        JsonNode status = object.get("status");
        ValueRules below = rules.field("status");
        List<FieldError> errors = new ArrayList<>();
        if (status != null && below != null) {
            errors.addAll(below.check(status, "status",
                    () -> new Correlated(object, old, structural).field("status")));
        }
        if (ListTypes.check(old, structural, "").isEmpty()) {
            errors.addAll(ListTypes.check(object, structural, ""));
        }
        return errors;
    }
}
