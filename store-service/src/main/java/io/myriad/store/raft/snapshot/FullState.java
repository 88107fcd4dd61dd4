package io.myriad.store.raft.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;

/** The whole state of a member, as a stream from or to another member. May be used by any thread. */
public interface FullState {

    /** The file name under which a snapshot lists the state. */
    String FILE = "state";

    /** Returns the approximate length of an export. */
    long exportBytes();

    /** Writes the state of the latest snapshot, or a newer one. */
    void export(OutputStream target) throws IOException;

    /**
     * Stores another member's export durably, so that its snapshot can be loaded. Need not read it if this member has
     * stored a state that is new enough.
     *
     * @param directory contains the other files of the snapshot
     * @param bytes the approximate length of the export
     */
    void install(Path directory, InputStream export, long bytes) throws IOException;
}
