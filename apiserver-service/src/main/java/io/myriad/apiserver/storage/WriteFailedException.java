package io.myriad.apiserver.storage;

import io.myriad.api.Status;
import io.myriad.api.StatusException;

/**
 * Reports that the store failed a write, other than by a conflict. The write may have been applied nevertheless, so it
 * must not be repeated on a newer version of the object.
 */
public final class WriteFailedException extends StatusException {
    private static final long serialVersionUID = 1L;

    public WriteFailedException(Status status) {
        super(status);
    }
}
