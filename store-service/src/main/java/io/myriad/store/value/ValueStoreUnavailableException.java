package io.myriad.store.value;

import java.io.IOException;

/**
 * The value store is temporarily unavailable: the connection broke, it does not respond, or it is loading its data.
 * The values themselves are not known to be damaged.
 */
public final class ValueStoreUnavailableException extends IOException {

    private static final long serialVersionUID = 1L;

    private final boolean full;

    /** @param full whether the server is readable but out of memory or disk space */
    ValueStoreUnavailableException(String message, boolean full) {
        super(message);
        this.full = full;
    }

    /** Whether values can be read and deleted, but the server has no space for new ones. */
    public boolean isFull() {
        return full;
    }
}
