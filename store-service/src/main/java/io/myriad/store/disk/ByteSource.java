package io.myriad.store.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The content of a file that is read at any position. For one thread. */
public interface ByteSource {

    /** Returns the length of the content. */
    long size();

    /** Returns a range of the content as a read-only buffer, which stays valid while the source is open. */
    ByteBuffer read(long offset, int bytes) throws IOException;

    /** Declares that a range will not be read again, so that its disk space can be freed. Ranges must not overlap. */
    default void release(long offset, int bytes) throws IOException {}
}
