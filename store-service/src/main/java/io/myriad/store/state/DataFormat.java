package io.myriad.store.state;

import java.io.IOException;

/**
 * The format of a member's data directory. A member writes nothing that a version with this format could not read, so
 * that an upgrade can be rolled back until it is finalized. Thread-safe.
 */
public interface DataFormat {

    /** The oldest format that is read. Its log identifies members by ID. */
    int OLDEST = 3;
    /** The page file may contain compressed values. */
    int COMPRESSION = 4;
    /** The page file may have an index of its versions, and snapshots for other members may be compressed. */
    int INDEX = 5;
    /** The format of new clusters, and of the others once their upgrade is finalized. */
    int LATEST = INDEX;

    int current();

    /** Durably changes to a newer format. An older one is ignored. */
    void raise(int format) throws IOException;
}
