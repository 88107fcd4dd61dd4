package io.myriad.store.disk;

import java.io.IOException;

/** Checks for free disk space. */
@FunctionalInterface
public interface DiskRoom {

    /** Accepts any size. */
    DiskRoom UNLIMITED = _ -> {};

    /** Throws with a message for the user if there is not enough space for this many more bytes. */
    void require(long bytes) throws IOException;
}
