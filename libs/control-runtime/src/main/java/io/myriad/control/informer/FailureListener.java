package io.myriad.control.informer;

import io.myriad.api.GroupVersionResource;

/** Notified of objects whose processing threw an unexpected exception or error. Must neither block nor throw. */
@FunctionalInterface
public interface FailureListener {
    /** Called if an object could not be decoded, indexed, handled or reconciled. */
    void failed(GroupVersionResource resource, ObjectKey key, Throwable failure);
}
