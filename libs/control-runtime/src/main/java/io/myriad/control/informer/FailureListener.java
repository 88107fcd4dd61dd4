package io.myriad.control.informer;

import io.myriad.api.GroupVersionResource;

/** Is told of objects whose processing threw an unexpected exception or error. Must neither block nor throw. */
@FunctionalInterface
public interface FailureListener {
    /** An object could not be decoded, indexed, handled or reconciled. */
    void failed(GroupVersionResource resource, ObjectKey key, Throwable failure);
}
