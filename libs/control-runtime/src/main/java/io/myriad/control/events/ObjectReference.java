package io.myriad.control.events;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.FlatEvent;

/**
 * A reference to the object that an event is about.
 *
 * @param apiVersion such as {@code apps/v1}
 * @param kind such as {@code Deployment}
 * @param namespace the namespace, or empty
 * @param uid the UID, or empty
 * @param resourceVersion the resource version, or empty
 * @param fieldPath a part of the object, such as {@code spec.containers{web}}, or empty
 */
public record ObjectReference(String apiVersion, String kind, String namespace, String name, String uid,
        String resourceVersion, String fieldPath) {
    /** Returns a reference to a whole object. */
    public static ObjectReference of(String apiVersion, String kind, String namespace, String name, String uid,
            String resourceVersion) {
        return new ObjectReference(apiVersion, kind, namespace, name, uid, resourceVersion, "");
    }

    /** Returns a reference to an object from its metadata. */
    public static ObjectReference of(String apiVersion, String kind, ObjectNode object) {
        JsonNode metadata = object.path("metadata");
        return of(apiVersion, kind, metadata.path("namespace").asString(""), metadata.path("name").asString(""),
                metadata.path("uid").asString(""), metadata.path("resourceVersion").asString(""));
    }

    FlatEvent.Reference flat() {
        return new FlatEvent.Reference(kind, namespace, name, uid, apiVersion, resourceVersion, fieldPath);
    }
}
