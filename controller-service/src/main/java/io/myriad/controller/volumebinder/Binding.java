package io.myriad.controller.volumebinder;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.JsonValues;

/**
 * Edits the fields and annotations that bind volumes and claims. The methods modify the given objects, without API
 * requests, and most return whether anything changed.
 */
final class Binding {
    static final String BIND_COMPLETED = "pv.kubernetes.io/bind-completed";
    static final String BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller";
    static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";
    static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";
    static final String PROVISIONER = "volume.kubernetes.io/storage-provisioner";
    static final String BETA_PROVISIONER = "volume.beta.kubernetes.io/storage-provisioner";
    private static final String CAPACITY_BEFORE_RESIZE = "volume.alpha.kubernetes.io/pre-resize-capacity";

    private Binding() {}

    static boolean has(JsonNode object, String annotation) {
        return object.path("metadata").path("annotations").has(annotation);
    }

    static String annotation(JsonNode object, String annotation) {
        return object.path("metadata").path("annotations").path(annotation).asString("");
    }

    static boolean annotate(ObjectNode object, String annotation, String value) {
        if (annotation(object, annotation).equals(value) && has(object, annotation)) {
            return false;
        }
        object.withObject("metadata").withObject("annotations").put(annotation, value);
        return true;
    }

    /**
     * Sets a volume's {@code claimRef}. A volume that its creator pre-bound is not marked as bound by the controller.
     */
    static boolean claimVolume(ObjectNode volume, ObjectNode claim) {
        JsonNode wanted = claim.path("metadata");
        JsonNode reference = volume.path("spec").path("claimRef");
        boolean reserved = reference.isObject() && reference.path("name").equals(wanted.path("name"))
                && reference.path("namespace").equals(wanted.path("namespace"));
        if (reserved && reference.path("uid").equals(wanted.path("uid"))) {
            return false;
        }
        boolean ours = !reserved || !reference.path("uid").asString("").isEmpty();
        ObjectNode made = volume.withObject("spec").putObject("claimRef").put("kind", "PersistentVolumeClaim");
        for (String field : new String[]{"namespace", "name", "uid"}) {
            made.set(field, wanted.path(field));
        }
        made.put("apiVersion", "v1").set("resourceVersion", wanted.path("resourceVersion"));
        if (ours && !has(volume, BOUND_BY_CONTROLLER)) {
            annotate(volume, BOUND_BY_CONTROLLER, "yes");
        }
        return true;
    }

    /**
     * Unbinds a volume from a claim that is bound to another one. A volume that its creator pre-bound stays reserved
     * for the claim's name.
     */
    static void release(ObjectNode volume) {
        if (has(volume, BOUND_BY_CONTROLLER)) {
            volume.withObject("spec").remove("claimRef");
            volume.withObject("metadata").withObject("annotations").remove(BOUND_BY_CONTROLLER);
        } else {
            volume.withObject("spec").withObject("claimRef").remove("uid");
        }
    }

    /** Sets a claim's {@code volumeName} and binding annotations. */
    static boolean bindClaim(ObjectNode claim, String volume) {
        boolean changed = false;
        if (!claim.path("spec").path("volumeName").asString("").equals(volume)) {
            claim.withObject("spec").put("volumeName", volume);
            if (!has(claim, BOUND_BY_CONTROLLER)) {
                annotate(claim, BOUND_BY_CONTROLLER, "yes");
            }
            changed = true;
        }
        if (!has(claim, BIND_COMPLETED)) {
            annotate(claim, BIND_COMPLETED, "yes");
            changed = true;
        }
        return changed;
    }

    /** Sets the phase of an unbound claim, and clears the status fields that come from a volume. */
    static boolean setPhase(ObjectNode claim, String phase) {
        ObjectNode before = claim.withObject("status").deepCopy();
        claim.withObject("status").put("phase", phase).remove("accessModes");
        claim.withObject("status").remove("capacity");
        claim.withObject("status").remove("currentVolumeAttributesClassName");
        return !JsonValues.equal(before, claim.path("status"));
    }

    /**
     * Sets the status of a bound claim. The capacity is copied from the volume only at first; later the resizer updates
     * it.
     */
    static boolean setBound(ObjectNode claim, ObjectNode volume) {
        ObjectNode status = claim.withObject("status");
        ObjectNode before = status.deepCopy();
        String phase = status.path("phase").asString("");
        JsonNode spec = volume.path("spec");
        status.put("phase", "Bound").set("accessModes", spec.path("accessModes").deepCopy());
        if (!phase.equals("Bound")) {
            String smaller = annotation(volume, CAPACITY_BEFORE_RESIZE);
            if (smaller.isEmpty()) {
                status.set("capacity", spec.path("capacity").deepCopy());
            } else {
                status.withObject("capacity").put("storage", smaller);
            }
        }
        if (phase.equals("Pending") && spec.has("volumeAttributesClassName")) {
            status.set("currentVolumeAttributesClassName", spec.path("volumeAttributesClassName"));
        }
        return !JsonValues.equal(before, status);
    }
}
