package io.myriad.importer.copy;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.model.simulation.Imported;

/** Removes references to owners that were not copied, for which the garbage collector would delete the dependents. */
record DanglingOwners(CopiedObjects objects, Notes notes) {
    void remove() {
        objects.forEach((key, value) -> {
            List<ObjectBytes.OwnerReference> dangling = new ArrayList<>(0);
            value.ownerReferences(owner -> {
                if (!exists(owner, key.namespace()) && !exists(owner, "")) {
                    dangling.add(owner);
                }
            });
            if (!dangling.isEmpty()) {
                objects.edit(key, object -> dangling.forEach(owner -> detach(object, owner)));
                notes.changed("objects lost the reference to a missing " + dangling.getFirst().kind(), key);
            }
        });
    }

    private boolean exists(ObjectBytes.OwnerReference owner, String namespace) {
        ObjectBytes found = objects
                .get(new Key(Key.kindName(GroupVersionKind.of(owner.apiVersion(), owner.kind())), namespace,
                        owner.name()));
        return found != null && found.uid().equals(owner.uid());
    }

    private static void detach(ObjectNode object, ObjectBytes.OwnerReference owner) {
        object.withObjectProperty("metadata").withArrayProperty("ownerReferences")
                .removeIf(reference -> reference.path("uid").asString("").equals(owner.uid()));
        if (owner.controller()) {
            Adaptations.annotations(object).put(Imported.MISSING_OWNER, owner.kind() + "/" + owner.name());
        }
    }
}
