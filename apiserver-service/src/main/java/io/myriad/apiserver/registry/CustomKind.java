package io.myriad.apiserver.registry;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The CRD-specific behavior of one version of a custom resource, in addition to its strategy. Immutable and
 * thread-safe.
 */
public interface CustomKind {
    /**
     * Coerces an object to its schema in place: applies defaults, normalizes metadata and prunes unknown fields.
     *
     * @return the strict decoding errors, such as {@code unknown field "spec.x"}
     * @throws io.myriad.api.StatusException 400 if the metadata is malformed
     */
    List<String> conform(ObjectNode object);

    /** Like {@link #conform}, for the result of server-side apply, in which null does not mean absent. */
    List<String> conformApplied(ObjectNode object);

    /** Returns the field paths of the scale subresource. */
    ScalePaths scalePaths();

    /** Returns the {@code openAPIV3Schema} of this version, or a missing node. Must not be modified. */
    JsonNode schema();

    String listKind();

    /** Returns the deprecation warning for this version, or empty. */
    String deprecationWarning();

    /** Whether the CustomResourceDefinition is being deleted, in which case creates are forbidden. */
    boolean terminating();
}
