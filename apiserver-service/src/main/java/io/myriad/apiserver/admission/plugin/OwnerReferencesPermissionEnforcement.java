package io.myriad.apiserver.admission.plugin;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.AdmittedObjects;
import io.myriad.apiserver.authorization.Authorizer;

/**
 * Requires the permission to delete an object for changing its owner references, and the permission to update an
 * owner's {@code finalizers} subresource for setting {@code blockOwnerDeletion}. Disabled by default.
 */
final class OwnerReferencesPermissionEnforcement implements AdmissionPlugin {
    private final Authorizer authorizer;
    private final AdmittedObjects objects;

    OwnerReferencesPermissionEnforcement(Authorizer authorizer, AdmittedObjects objects) {
        this.authorizer = authorizer;
        this.objects = objects;
    }

    @Override
    public String name() {
        return "OwnerReferencesPermissionEnforcement";
    }

    @Override
    public void validate(Attributes attributes) {
        GroupVersionResource resource = attributes.resource();
        // An update of a pod's status cannot change its owner references.
        if (resource.groupResource().equals("pods") && attributes.subresource().equals("status")) {
            return;
        }
        List<JsonNode> owners = owners(attributes.object());
        List<JsonNode> oldOwners = owners(attributes.oldObject());
        if (owners.equals(oldOwners)) {
            return;
        }
        if (attributes.operation() == Operation.UPDATE) {
            require(attributes,
                    new Authorizer.Attributes(attributes.user(), "delete", attributes.namespace(), resource.group(),
                            resource.version(), resource.resource(), attributes.subresource(), attributes.name(), "",
                            ""),
                    "cannot set an ownerRef on a resource you can't delete");
        }
        owners.stream().filter(owner -> blocks(owner)
                && oldOwners.stream().noneMatch(old -> blocks(old) && old.path("uid").equals(owner.path("uid"))))
                .forEach(owner -> requireFinalizers(attributes, owner));
    }

    private static List<JsonNode> owners(@Nullable ObjectNode object) {
        return object == null ? List.of() : object.path("metadata").path("ownerReferences").valueStream().toList();
    }

    private static boolean blocks(JsonNode owner) {
        return owner.path("blockOwnerDeletion").booleanValue(false);
    }

    private void requireFinalizers(Attributes attributes, JsonNode owner) {
        GroupVersionKind kind = GroupVersionKind.of(owner.path("apiVersion").stringValue(""),
                owner.path("kind").stringValue(""));
        AdmittedObjects.RestMapping mapping = objects.restMapping(kind);
        if (mapping == null) {
            // An administrator who restores a backup can name owners whose definitions do not exist yet.
            if (authorizer.authorize(finalizers(attributes, new GroupVersionResource("*", "*", "*"), "", "*"))
                    .allowed()) {
                return;
            }
            throw attributes.forbidden(
                    "cannot set blockOwnerDeletion in this case because cannot find RESTMapping for APIVersion "
                            + kind.apiVersion() + " Kind " + kind.kind() + ": no matches for kind \"" + kind.kind()
                            + "\" in version \"" + kind.apiVersion() + "\"");
        }
        require(attributes,
                finalizers(attributes, mapping.resource(), mapping.namespaced() ? attributes.namespace() : "",
                        owner.path("name").stringValue("")),
                "cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't set finalizers on");
    }

    private static Authorizer.Attributes finalizers(Attributes attributes, GroupVersionResource resource,
            String namespace, String name) {
        return new Authorizer.Attributes(attributes.user(), "update", namespace, resource.group(), resource.version(),
                resource.resource(), "finalizers", name, "", "");
    }

    private void require(Attributes attributes, Authorizer.Attributes permission, String problem) {
        Authorizer.Decision decision = authorizer.authorize(permission);
        if (!decision.allowed()) {
            throw attributes.forbidden(problem + ": " + decision.reason() + ", "
                    + (decision.evaluationError().isEmpty() ? "<nil>" : decision.evaluationError()));
        }
    }
}
