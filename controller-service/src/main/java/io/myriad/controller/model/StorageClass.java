package io.myriad.controller.model;

/**
 * The cached fields of a StorageClass.
 *
 * @param object the whole object
 * @param provisioner the name of its provisioner
 * @param delayed whether its volume binding mode is WaitForFirstConsumer
 * @param isDefault whether it is annotated as the default class
 */
public record StorageClass(CachedObject object, String provisioner, boolean delayed, boolean isDefault) {
    public String name() {
        return object.meta().name();
    }
}
