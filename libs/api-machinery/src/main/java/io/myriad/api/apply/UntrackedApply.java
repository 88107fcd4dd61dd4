package io.myriad.api.apply;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Shape;

/** Merges an apply configuration into an object without recording ownership, as mutating admission policies do. */
public final class UntrackedApply {
    private UntrackedApply() {}

    /**
     * Merges a configuration into an object. The result may contain nulls and must be defaulted. It shares nodes with
     * the arguments, which are not modified.
     *
     * @param type the type of both objects
     * @throws IllegalArgumentException if the configuration does not match its type, or sets an atomic list, map or
     *         struct, whose omitted parts would be lost
     */
    public static ObjectNode merge(ObjectNode object, ObjectNode configuration, ObjectType type) {
        try {
            Fields.check(configuration, type);
        } catch (UntypedException e) {
            throw new IllegalArgumentException(
                    "failed to convert patch object to typed object: " + e.getMessage(), e);
        }
        List<String> atomic = new ArrayList<>();
        findAtomic(new Shape.Structure(type), configuration, "", atomic);
        if (!atomic.isEmpty()) {
            throw new IllegalArgumentException("invalid ApplyConfiguration: may not mutate atomic arrays, maps or "
                    + "structs: " + String.join(", ", atomic));
        }
        try {
            return Trees.merge(object, configuration, type);
        } catch (UntypedException e) {
            throw new IllegalArgumentException("failed to merge patch: " + e.getMessage(), e);
        }
    }

    private static void findAtomic(Shape shape, JsonNode value, String path, List<String> found) {
        if (value.isNull()) {
            throw new IllegalArgumentException("failed to convert patch object to typed object: " + path
                    + ": expected a value, got null");
        }
        if (value.isContainer() && MergeRules.isAtomic(shape)) {
            found.add(path);
        }
        if (value.isObject()) {
            for (Map.Entry<String, JsonNode> field : value.properties()) {
                if (MergeRules.declaredField(shape, field.getKey()) != null) {
                    findAtomic(MergeRules.fieldShape(shape, field.getKey()), field.getValue(),
                            path + "." + field.getKey(), found);
                }
            }
        } else if (shape instanceof Shape.ListOf list) {
            for (int i = 0; i < value.size(); i++) {
                findAtomic(list.element(), value.get(i), path + "[" + i + "]", found);
            }
        }
    }
}
