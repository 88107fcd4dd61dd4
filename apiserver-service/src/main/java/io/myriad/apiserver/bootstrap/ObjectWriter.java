package io.myriad.apiserver.bootstrap;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;

/**
 * Writes objects on behalf of the server itself, with defaulting and validation, as a client in {@code
 * system:masters} would.
 */
public interface ObjectWriter {
    /** Creates an object; throws a StatusException (AlreadyExists) if it exists. */
    void create(GroupVersionResource resource, String namespace, ObjectNode object);

    /** Updates an object; throws a StatusException (Conflict) if its resource version is not current. */
    void update(GroupVersionResource resource, String namespace, ObjectNode object);

    /** Replaces the status of an object. */
    void updateStatus(GroupVersionResource resource, String namespace, ObjectNode object);

    /** Applies a partial status to a cluster-scoped object with server-side apply, forcing ownership. */
    void applyStatus(GroupVersionResource resource, ObjectNode part, String manager);

    /** Deletes an object; throws a StatusException (NotFound) if it does not exist. */
    void delete(GroupVersionResource resource, String namespace, String name);
}
