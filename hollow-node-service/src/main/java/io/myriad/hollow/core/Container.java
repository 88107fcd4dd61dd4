package io.myriad.hollow.core;

import tools.jackson.databind.JsonNode;

/**
 * A container of a pod.
 *
 * @param sidecar whether it is a restartable init container
 * @param resources its requests and limits
 * @param volumeMounts the {@code volumeMounts} field of its status
 * @param user the {@code user} field of its status
 */
record Container(String name, String image, boolean sidecar, JsonNode resources, JsonNode volumeMounts,
        JsonNode user) {}
