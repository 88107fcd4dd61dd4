package io.myriad.store.page;

import java.io.IOException;

/** A transaction would have extended the page file into disk space that must stay free. */
public final class OutOfSpaceException extends IOException {
    private static final long serialVersionUID = 1L;

    private final long neededBytes;

    OutOfSpaceException(String file, long neededBytes, IOException cause) {
        super("not enough disk space for " + file + ": more than " + (neededBytes >> 20) + " MiB needed", cause);
        this.neededBytes = neededBytes;
    }

    /** Returns a lower bound of the free space that the transaction needs. */
    public long neededBytes() {
        return neededBytes;
    }
}
