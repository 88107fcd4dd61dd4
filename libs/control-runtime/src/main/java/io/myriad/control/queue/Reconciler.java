package io.myriad.control.queue;

/**
 * Drives the object with a given key to its desired state. Called by one thread at a time per key. An exception causes
 * a retry; {@link io.myriad.api.StatusException} and {@link io.myriad.control.client.TransportException} are expected,
 * and any other is logged as a bug.
 */
@FunctionalInterface
public interface Reconciler<K> {
    /** No requeue: wait for the next change. */
    long DONE = 0;

    /** Requeue with the key's retry backoff, typically because a cache is stale. */
    long RETRY = -1;

    /** Reconciles a key. Returns the requeue delay in milliseconds, or {@link #DONE} or {@link #RETRY}. */
    long reconcile(K key) throws InterruptedException;
}
