package io.myriad.store.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import org.jspecify.annotations.Nullable;

import io.myriad.store.disk.DamagedDataException;
import io.myriad.store.disk.OwnerOnly;

/**
 * The log, the term and the snapshot of a member that is not running. JRaft would take each missing file for an empty
 * one, so they are created explicitly, and checked against each other before JRaft sees them.
 */
public final class RaftFiles {

    /**
     * The newest snapshot.
     *
     * @param last the last entry that it includes; index 0 if there is no snapshot
     * @param directory null if there is no snapshot
     */
    record Snapshot(LogId last, @Nullable Path directory) {

        /**
         * Whether a log continues from this snapshot. It may not if the snapshot was received from another member and
         * the log was not reset yet; JRaft does that when it next opens both.
         */
        boolean isFollowedBy(SegmentedLogStorage log) {
            return log.getFirstLogIndex() > last.getIndex() || termAt(log, last.getIndex()) == last.getTerm();
        }
    }

    private RaftFiles() {}

    /** Creates the log and the term of a member that has never run. Existing files are kept. */
    public static void create(Path directory) throws IOException {
        SegmentedLogStorage.create(directory.resolve(JRaftLog.LOG_DIRECTORY));
        OwnerOnly.create(directory.resolve(JRaftLog.META_DIRECTORY));
        RaftTerm.create(directory);
    }

    /**
     * Opens the log.
     *
     * @throws DamagedDataException if an entry after the snapshot, the term or the vote is lost
     */
    static SegmentedLogStorage openLog(Path directory, boolean sync, LongConsumer forceNanos,
            Consumer<String> onProblem) throws IOException {
        long term = RaftTerm.read(directory);
        long included = newestSnapshot(directory).last().getIndex();
        SegmentedLogStorage log = SegmentedLogStorage.open(directory.resolve(JRaftLog.LOG_DIRECTORY), sync, forceNanos,
                onProblem);
        long first = log.getFirstLogIndex();
        long lastTerm = termAt(log, log.getLastLogIndex());
        if (first <= included + 1 && lastTerm <= term) {
            return log;
        }
        log.shutdown();
        throw new DamagedDataException(lastTerm > term
                ? "the stored term is " + term + ", but the log in " + directory + " has entries of term " + lastTerm
                : "entries " + (included + 1) + " to " + (first - 1) + " are in neither the log nor a snapshot in "
                        + directory);
    }

    /** Whether the log has a snapshot, whose state is in the page file. */
    public static boolean hasSnapshot(Path directory) throws IOException {
        return newestSnapshot(directory).directory() != null;
    }

    /** Returns the term of an entry; 0 if the log does not have it. */
    static long termAt(SegmentedLogStorage log, long index) {
        LogEntry entry = log.getEntry(index);
        return entry == null ? 0 : entry.getId().getTerm();
    }

    static Snapshot newestSnapshot(Path directory) throws IOException {
        Path snapshots = directory.resolve(JRaftLog.SNAPSHOT_DIRECTORY);
        OwnerOnly.create(snapshots);
        LocalSnapshotStorage storage = new LocalSnapshotStorage(snapshots.toString(), null, new RaftOptions());
        if (!storage.init(null)) {
            throw new IOException("failed to open the snapshots in " + directory);
        }
        if (storage.getLastSnapshotIndex() == 0) {
            return new Snapshot(new LogId(), null);
        }
        try (SnapshotReader reader = storage.open()) {
            SnapshotMeta meta = reader == null ? null : reader.load();
            if (reader != null && meta != null && meta.getLastIncludedIndex() == storage.getLastSnapshotIndex()) {
                return new Snapshot(new LogId(meta.getLastIncludedIndex(), meta.getLastIncludedTerm()),
                        Path.of(reader.getPath()));
            }
        } catch (RuntimeException e) {
            // JRaft does not validate the lengths and names in the file.
            throw new DamagedDataException("the newest snapshot in " + snapshots + " is corrupt: " + e);
        }
        throw new DamagedDataException("the newest snapshot in " + snapshots + " is corrupt");
    }
}
