package io.myriad.apiserver.admission.placement;

import java.util.Optional;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.storage.ObjectLookup;

/** Reads the annotations that configure a plugin for one namespace. */
final class NamespaceAnnotations {
    private static final GroupVersionResource NAMESPACES = new GroupVersionResource("", "v1", "namespaces");

    private NamespaceAnnotations() {}

    /** Returns an annotation of the request's namespace. */
    static Optional<String> get(ObjectLookup lookup, AdmissionPlugin.Attributes attributes, String key) {
        ObjectNode namespace = lookup.cached(NAMESPACES, "", attributes.namespace());
        if (namespace == null) {
            namespace = lookup.current(NAMESPACES, "", attributes.namespace());
        }
        if (namespace == null) {
            throw new StatusException(Status.notFound("namespaces", attributes.namespace()));
        }
        return namespace.path("metadata").path("annotations").path(key).stringValueOpt();
    }

    /** Returns upstream's response to an invalid or violated annotation: code 500 without a reason. */
    static StatusException error(String message) {
        return new StatusException(Status.of(StatusReason.UNKNOWN, message));
    }
}
