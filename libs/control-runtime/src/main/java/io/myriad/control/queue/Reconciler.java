package io.myriad.control.queue;

/**
 * Drives the object with a given key to its desired state. Called by one thread at a time per key. An exception causes
 * a retry; {@link io.myriad.api.StatusException} and {@link io.myriad.control.client.TransportException} are expected,
 * and any other is logged as a bug.
 */
@FunctionalInterface
public interface Reconciler<K> {
    Requeue reconcile(K key) throws InterruptedException;
}
