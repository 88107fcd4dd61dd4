package io.myriad.api.apply;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.ObjectType;

/**
 * Converts objects to other versions of their kind, for managers that own fields in another version than that of the
 * request.
 */
@FunctionalInterface
public interface VersionConverter {
    /** The converter for kinds with a single version. Managed fields of any other version are dropped. */
    VersionConverter ONE = (object, apiVersion) -> null;

    /**
     * An object and its type in one API version.
     *
     * @param object the object, which may share nodes with the original
     * @param type the type of the kind in that version
     */
    record Versioned(ObjectNode object, ObjectType type) {}

    /**
     * Converts an object to another API version.
     *
     * @param object the object, with its {@code apiVersion}; must not be modified
     * @param apiVersion the target version
     * @return null if the kind does not have that version, or no longer has it
     */
    @Nullable
    Versioned convert(ObjectNode object, String apiVersion);
}
