package io.myriad.hollow.server;

import tools.jackson.databind.JsonNode;

/** Reads the behavior annotations that take the place of a container's command. */
final class ContainerAnnotations {
    private static final String PREFIX = "myriad.io/";

    private ContainerAnnotations() {}

    /** Returns the text that a container logs when it starts, or empty. */
    static String log(JsonNode pod, String container) {
        return value(pod, container, "log");
    }

    /** Whether annotations decide when and how a container exits. */
    static boolean setsExit(JsonNode pod, String container) {
        return !(value(pod, container, "run-seconds") + value(pod, container, "exit-code")).isEmpty();
    }

    private static String value(JsonNode pod, String container, String name) {
        JsonNode annotations = pod.path("metadata").path("annotations");
        return annotations.path(PREFIX + "container").asString(container).equals(container)
                ? annotations.path(PREFIX + name).asString("")
                : "";
    }
}
