package io.myriad.hollow.shell;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Reads the API objects from which containers get variables and files. Calls block. Thread-safe. */
public interface ObjectSource {
    /** Returns a ConfigMap, or null if it does not exist. */
    @Nullable
    ObjectNode configMap(String namespace, String name);

    /** Returns a Secret, or null if it does not exist. */
    @Nullable
    ObjectNode secret(String namespace, String name);
}
