package io.myriad.model.storage;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads the StorageClass name of a claim or volume. The legacy beta annotation takes precedence over the field. */
final class StorageClassName {
    private static final String ANNOTATION = "volume.beta.kubernetes.io/storage-class";

    private StorageClassName() {}

    /** Returns the class name: empty if it is explicitly empty, null if it is unset. */
    static @Nullable String of(JsonNode object) {
        JsonNode annotated = object.path("metadata").path("annotations").path(ANNOTATION);
        JsonNode name = annotated.isString() ? annotated : object.path("spec").path("storageClassName");
        return name.isString() ? name.asString() : null;
    }
}
