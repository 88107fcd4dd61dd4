package io.myriad.apiserver.admission.plugin;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The metadata that the garbage collector updates. An update that changes nothing else skips the permission checks for
 * the content of an object.
 */
final class GarbageCollectorFields {
    private static final List<String> FIELDS = List.of("ownerReferences", "finalizers", "managedFields",
            "resourceVersion", "selfLink");

    private GarbageCollectorFields() {}

    /** @param old the stored object, or null for a new one */
    static boolean isOnlyChange(ObjectNode object, @Nullable ObjectNode old) {
        return old != null && without(object).equals(without(old));
    }

    private static ObjectNode without(ObjectNode object) {
        ObjectNode copy = object.deepCopy();
        copy.withObjectProperty("metadata").remove(FIELDS);
        return copy;
    }
}
