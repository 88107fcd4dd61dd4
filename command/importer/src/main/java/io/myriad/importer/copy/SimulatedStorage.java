package io.myriad.importer.copy;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Makes StorageClasses provision simulated volumes, since their own provisioners do not run in a copy. */
public final class SimulatedStorage {
    public static final String PROVISIONER = "simulated.myriad.io";
    private static final String ORIGINAL = "myriad.io/original-provisioner";

    private SimulatedStorage() {}

    /** Replaces the provisioner of a StorageClass, and returns whether it had another one. */
    public static boolean adapt(ObjectNode storageClass) {
        String provisioner = storageClass.path("provisioner").asString("");
        boolean foreign = !provisioner.equals("kubernetes.io/no-provisioner") && !provisioner.equals(PROVISIONER);
        if (foreign) {
            storageClass.put("provisioner", PROVISIONER);
            Adaptations.annotations(storageClass).put(ORIGINAL, provisioner);
        }
        return foreign;
    }

    /** Returns the provisioner that {@link #adapt} has replaced; empty if there is none. */
    public static String original(JsonNode storageClass) {
        return storageClass.path("metadata").path("annotations").path(ORIGINAL).asString("");
    }
}
