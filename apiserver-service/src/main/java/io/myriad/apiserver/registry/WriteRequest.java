package io.myriad.apiserver.registry;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.WarningRecorder;
import io.myriad.apiserver.authentication.User;

/**
 * The parameters of a write.
 *
 * @param user the user
 * @param verb the verb that was authorized, such as {@code patch}
 * @param namespace the namespace in the URL, empty for cluster-scoped resources
 * @param name the name in the URL, empty on a create
 * @param subresource the subresource, or empty
 * @param manager the field manager, from the {@code fieldManager} parameter or the User-Agent
 * @param dryRun whether the request is a dry run
 * @param fieldValidation how unknown fields are treated
 * @param warnings records warnings for the client and audit annotations
 */
public record WriteRequest(User user, String verb, String namespace, String name, String subresource,
        String manager, boolean dryRun, FieldValidation fieldValidation, WarningRecorder warnings) {
    /** Returns the admission attributes for creating an object that is not stored. */
    public AdmissionPlugin.Attributes creating(GroupVersionResource resource, GroupVersionKind kind,
            ObjectNode object) {
        return new AdmissionPlugin.Attributes(AdmissionPlugin.Operation.CREATE, resource, kind, subresource, namespace,
                name, user, object, null, dryRun, warnings);
    }

    /** Returns a copy of this request for another namespace and name. */
    public WriteRequest named(String newNamespace, String newName) {
        return new WriteRequest(user, verb, newNamespace, newName, subresource, manager, dryRun, fieldValidation,
                warnings);
    }

    WriteRequest withWarnings(WarningRecorder recorder) {
        return new WriteRequest(user, verb, namespace, name, subresource, manager, dryRun, fieldValidation, recorder);
    }

    /** Returns a copy of this request with the given dry-run flag. */
    public WriteRequest withDryRun(boolean only) {
        return new WriteRequest(user, verb, namespace, name, subresource, manager, only, fieldValidation, warnings);
    }
}
