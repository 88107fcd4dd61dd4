package io.myriad.apiserver.admission.plugin;

import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.value.Quantity;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.storage.ObjectLookup;

/** Allows a claim to grow only if it is bound and its StorageClass has {@code allowVolumeExpansion}. */
final class PersistentVolumeClaimResize implements AdmissionPlugin {
    private static final GroupVersionResource CLASSES = new GroupVersionResource("storage.k8s.io", "v1",
            "storageclasses");
    private static final String OLD_CLASS = "volume.beta.kubernetes.io/storage-class";

    private final ObjectLookup lookup;

    PersistentVolumeClaimResize(ObjectLookup lookup) {
        this.lookup = lookup;
    }

    @Override
    public String name() {
        return "PersistentVolumeClaimResize";
    }

    @Override
    public Set<Operation> operations() {
        return Set.of(Operation.UPDATE);
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode claim = attributes.object();
        ObjectNode old = attributes.oldObject();
        if (claim == null || old == null || !attributes.subresource().isEmpty()
                || !attributes.resource().groupResource().equals("persistentvolumeclaims")
                || size(claim).compareTo(size(old)) <= 0) {
            return;
        }
        if (!old.path("status").path("phase").stringValue("").equals("Bound")) {
            throw attributes.forbidden("Only bound persistent volume claims can be expanded");
        }
        String storageClass = storageClass(claim);
        ObjectNode found = storageClass.isEmpty() || !storageClass.equals(storageClass(old))
                ? null
                : lookup.cached(CLASSES, "", storageClass);
        if (!allows(found)) {
            throw attributes.forbidden("only dynamically provisioned pvc can be resized and the storageclass that"
                    + " provisions the pvc must support resize");
        }
    }

    private static boolean allows(@Nullable ObjectNode storageClass) {
        return storageClass != null && storageClass.path("allowVolumeExpansion").booleanValue(false);
    }

    private static Quantity size(JsonNode claim) {
        return Quantity.parse(
                claim.path("spec").path("resources").path("requests").path("storage").asString("0"));
    }

    private static String storageClass(JsonNode claim) {
        String old = claim.path("metadata").path("annotations").path(OLD_CLASS).stringValue("");
        return old.isEmpty() ? claim.path("spec").path("storageClassName").stringValue("") : old;
    }
}
