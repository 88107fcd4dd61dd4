package io.myriad.hollow.command;

import java.util.List;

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

    /** Returns a Service, or null if it does not exist or may not be read. */
    default @Nullable ObjectNode service(String namespace, String name) {
        return null;
    }

    /** Returns Services of a namespace, up to a limit; none if they may not be read. */
    default List<ObjectNode> services(String namespace) {
        return List.of();
    }
}
