package io.myriad.scheduler.model;

import tools.jackson.databind.JsonNode;

import io.myriad.api.selector.NodeRequirement;

/**
 * The cached fields of a StorageClass.
 *
 * @param delayed whether its volume binding mode is WaitForFirstConsumer
 * @param provisioner its provisioner, or empty if it has none
 * @param topologies its {@code allowedTopologies}
 */
public record StorageClass(boolean delayed, String provisioner, NodeRequirement topologies) {
    /** The provisioner name of classes that have only statically provisioned volumes. */
    public static final String NO_PROVISIONER = "kubernetes.io/no-provisioner";

    public static StorageClass read(JsonNode storageClass) {
        String provisioner = storageClass.path("provisioner").asString("");
        return new StorageClass(storageClass.path("volumeBindingMode").asString("").equals("WaitForFirstConsumer"),
                provisioner.equals(NO_PROVISIONER) ? "" : provisioner,
                AffinityReader.topologies(storageClass.path("allowedTopologies")));
    }

    /** Whether the class supports dynamic provisioning. */
    public boolean provisions() {
        return !provisioner.isEmpty();
    }
}
