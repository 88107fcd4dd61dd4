package io.myriad.store.server.member;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.disk.DamagedDataException;
import io.myriad.store.failpoint.Failpoint;
import io.myriad.store.page.OutOfSpaceException;
import io.myriad.store.raft.ReplicatedState;
import io.myriad.store.raft.snapshot.FullState;
import io.myriad.store.server.maintenance.DiskSpace;
import io.myriad.store.state.StateCheckpoint;

/**
 * The content of Raft snapshots. The state itself is in the page file, so a snapshot contains only the applied index
 * of the page file at that time. The full state is streamed to the page file of a member that requests the snapshot.
 * Only snapshots that version 0.5.0 has stored contain it as a file.
 *
 * <p>Page file and snapshot are not written atomically, so the page file, or a full state exported later, may include
 * more entries than the snapshot says. Both store their own applied index.
 */
final class MemberSnapshots {

    private static final String MARK_FILE = "checkpoint";

    private static final Logger log = LoggerFactory.getLogger(MemberSnapshots.class);

    private final StateCheckpoint checkpoint;
    private final DiskSpace disk;
    /** A lower bound of the disk space for each byte of an export, known from a transfer that did not fit. */
    private double spacePerByte;

    MemberSnapshots(StateCheckpoint checkpoint, DiskSpace disk) {
        this.checkpoint = checkpoint;
        this.disk = disk;
        checkpoint.file().growWithin(disk::requireRoomToSave);
    }

    /** Captures the state as of an applied index. Called by the apply thread. */
    ReplicatedState.Snapshot capture(long index, long term) {
        StateCheckpoint.Captured captured = captureState(index, term);
        return new ReplicatedState.Snapshot() {
            @Override
            public String[] write(Path directory) throws IOException {
                MemberSnapshots.this.write(captured);
                Failpoint.RAFT_BEFORE_WAL_SAVE_SNAPSHOT.hit();
                Files.write(directory.resolve(MARK_FILE), ByteBuffer.allocate(Long.BYTES).putLong(index).array(),
                        StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE,
                        StandardOpenOption.DSYNC);
                log.info("Saved snapshot at index {}", index);
                return new String[]{MARK_FILE, FullState.FILE};
            }

            @Override
            public void close() {
                captured.close();
            }
        };
    }

    /** Captures the state for the page file alone. */
    StateCheckpoint.Captured captureState(long index, long term) {
        return checkpoint.capture(index, term);
    }

    /** Writes a captured state to the page file, if there is room. */
    void write(StateCheckpoint.Captured captured) throws IOException {
        disk.requireRoomToSave(captured.bytesToWrite());
        captured.write();
    }

    long exportBytes() {
        return checkpoint.exportBytes();
    }

    void export(OutputStream target) throws IOException {
        checkpoint.export(target);
    }

    /** Whether the page file is known to include an index. An empty one has index 0, as has the initial state. */
    boolean includes(long index) {
        return index > 0 && checkpoint.appliedIndex() >= index;
    }

    /**
     * Replaces page file and state with an export of about the given length, and returns its applied index. The space that it
     * needs is known only afterwards, since it is compressed, and the page file may have part of it.
     */
    long install(InputStream export, long bytes) throws IOException {
        disk.requireRoomToSave((long) (spacePerByte * bytes));
        Failpoint.RAFT_BEFORE_APPLY_SNAP.hit();
        try {
            long applied = checkpoint.restore("the leader's snapshot", export, bytes);
            spacePerByte = 0;
            Failpoint.RAFT_AFTER_APPLY_SNAP.hit();
            return applied;
        } catch (OutOfSpaceException e) {
            spacePerByte = (double) e.neededBytes() / Math.max(1, bytes);
            throw new IOException(
                    e.getMessage() + " beside the member's old data; enlarge the disk, or replace this member"
                            + " with an empty one",
                    e);
        }
    }

    /** Loads the state of a snapshot, or a newer one, into the state machine and returns its applied index. */
    long load(Path directory) throws IOException {
        Path sent = newerState(directory);
        long start = System.nanoTime();
        long applied = sent == null ? checkpoint.restore() : checkpoint.restore(sent);
        log.info("Loaded {} MiB at index {} in {} ms", checkpoint.size().usedBytes() >> 20, applied,
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
        return applied;
    }

    /** The applied index that {@link #load} would return. */
    long appliedIndex(Path directory) throws IOException {
        Path sent = newerState(directory);
        return sent == null ? checkpoint.appliedIndex() : StateCheckpoint.appliedIndex(sent);
    }

    /** Returns the applied index that a snapshot requires of the state. */
    static long markOf(Path directory) throws IOException {
        Path mark = directory.resolve(MARK_FILE);
        if (Files.notExists(mark) || Files.size(mark) != Long.BYTES) {
            throw new DamagedDataException(mark + " is missing or truncated");
        }
        return ByteBuffer.wrap(Files.readAllBytes(mark)).getLong();
    }

    /** Returns the file with the full state received from another member; null if the page file is at least as new. */
    private @Nullable Path newerState(Path directory) throws IOException {
        long needed = markOf(directory);
        Path received = directory.resolve(FullState.FILE);
        boolean sent = Files.exists(received);
        // An empty page file has applied index 0, and so does the state before the first entry.
        if (checkpoint.appliedIndex() >= needed && (needed > 0 || !sent)) {
            return null;
        }
        if (sent) {
            return received;
        }
        throw new DamagedDataException(
                checkpoint.file().path() + " lacks the last checkpoint, so it was deleted or its newest"
                        + " meta page is corrupt: it has applied index " + checkpoint.appliedIndex()
                        + ", but the log starts after index " + needed);
    }
}
