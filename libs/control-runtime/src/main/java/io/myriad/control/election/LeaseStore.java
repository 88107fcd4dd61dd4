package io.myriad.control.election;

import org.jspecify.annotations.Nullable;

/**
 * The storage of the Lease. Calls block for at most the given timeout. They throw {@link io.myriad.api.StatusException}
 * if the server rejected the request (409 Conflict, 409 AlreadyExists) and
 * {@link io.myriad.control.client.TransportException} if the outcome is unknown. Used by one thread.
 */
public interface LeaseStore {
    /** Returns the current lease, or null if it does not exist. */
    @Nullable
    LeaseRecord get(long timeoutMillis);

    /** Creates the lease, and returns it with its resource version. */
    LeaseRecord create(LeaseRecord record, long timeoutMillis);

    /** Updates the lease if it still has the record's resource version, and returns it with the new one. */
    LeaseRecord update(LeaseRecord record, long timeoutMillis);
}
