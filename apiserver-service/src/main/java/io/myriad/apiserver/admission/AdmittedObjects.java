package io.myriad.apiserver.admission;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;

/**
 * Gives webhooks and policies access to the served kinds: equivalent versions, conversion, merging and defaulting.
 * Thread-safe.
 */
public interface AdmittedObjects {
    /** A resource in one of its versions. */
    record Version(GroupVersionResource resource, GroupVersionKind kind) {}

    /** Returns the equivalent resources, which serve the same objects in other versions, in discovery order. */
    List<Version> equivalentVersions(GroupVersionResource resource);

    /** The REST mapping of a kind: its resource and scope. */
    record RestMapping(GroupVersionResource resource, boolean namespaced) {}

    /** Returns the REST mapping of a kind, which as upstream may be in lower case; null if the kind is not served. */
    @Nullable
    RestMapping restMapping(GroupVersionKind kind);

    /** Converts an object to another version, returning a new tree. */
    ObjectNode converted(ObjectNode object, Version from, Version to);

    /**
     * Converts an object of a request to the version that a webhook or policy matched. Subresource kinds such as Scale
     * are not converted.
     */
    default @Nullable ObjectNode toMatchedVersion(@Nullable ObjectNode object, AdmissionPlugin.Attributes write,
            Version version) {
        return object == null || !write.ofResource() || version.resource().equals(write.resource())
                ? object
                : converted(object, new Version(write.resource(), write.kind()), version);
    }

    /** Converts a mutated object back to the version of the request; the reverse of {@link #toMatchedVersion}. */
    default ObjectNode toRequestVersion(ObjectNode object, AdmissionPlugin.Attributes write, Version version) {
        return !write.ofResource() || version.resource().equals(write.resource())
                ? object
                : converted(object, version, new Version(write.resource(), write.kind()));
    }

    /**
     * Merges an apply configuration into an object as server-side apply does, then decodes and defaults the result.
     *
     * @throws IllegalArgumentException if the configuration does not match the schema
     */
    ObjectNode merged(ObjectNode object, ObjectNode configuration, Version version);

    /**
     * Decodes an object patched by a webhook: drops unknown fields and applies defaults.
     *
     * @throws io.myriad.api.StatusException if it cannot be decoded as the kind
     */
    ObjectNode decodeAndDefault(ObjectNode patched, Version version);

    /** Like {@link #decodeAndDefault}, but unknown fields cause an internal error. */
    ObjectNode decodeAndDefaultStrictly(ObjectNode patched, Version version);
}
