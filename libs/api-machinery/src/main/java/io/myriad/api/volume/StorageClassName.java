package io.myriad.api.volume;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads the name of the StorageClass of a claim or a volume; an old annotation precedes the field. */
public final class StorageClassName {
    private static final String ANNOTATION = "volume.beta.kubernetes.io/storage-class";

    private StorageClassName() {}

    /** The name, empty for explicitly none, null when nothing was said. */
    public static @Nullable String of(JsonNode object) {
        JsonNode annotated = object.path("metadata").path("annotations").path(ANNOTATION);
        JsonNode name = annotated.isString() ? annotated : object.path("spec").path("storageClassName");
        return name.isString() ? name.asString() : null;
    }
}
