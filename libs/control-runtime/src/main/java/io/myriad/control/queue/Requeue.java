package io.myriad.control.queue;

/**
 * The result of a reconciliation: whether and when its key is processed again without a change.
 *
 * @param rateLimited whether the key's retry backoff determines the delay
 * @param delayMillis otherwise the delay; 0 for no requeue
 */
public record Requeue(boolean rateLimited, long delayMillis) {
    /** Waits for the next change. */
    public static final Requeue NONE = new Requeue(false, 0);
    /** Requeues with the key's retry backoff, typically because a cache is stale. */
    public static final Requeue RETRY = new Requeue(true, 0);

    /** Requeues after a delay. As with controller-runtime's {@code RequeueAfter}, only a positive delay counts. */
    public static Requeue after(long delayMillis) {
        return delayMillis > 0 ? new Requeue(false, delayMillis) : NONE;
    }

    /** The result that requeues first. A retry counts as earlier than any delay. */
    public Requeue orEarlier(Requeue other) {
        if (rateLimited || other.equals(NONE)) {
            return this;
        }
        return equals(NONE) || other.delayMillis < delayMillis ? other : this;
    }
}
