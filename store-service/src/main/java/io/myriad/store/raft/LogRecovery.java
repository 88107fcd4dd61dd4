package io.myriad.store.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.disk.DamagedDataException;

/**
 * Turns the remaining files of a stopped member into a snapshot with that member as the only voter, and an empty log.
 * Entries that are not known to be committed are applied too, because they may have been. It can be repeated after a
 * crash at any step.
 */
public final class LogRecovery {

    private static final Logger log = LoggerFactory.getLogger(LogRecovery.class);

    /** The state machine that receives the entries. */
    public interface State extends OperationHandler {
        /**
         * Loads the last checkpoint and returns its applied index; 0 if there is none.
         *
         * @param snapshot the directory of the newest snapshot, if there is one
         */
        long load(@Nullable Path snapshot) throws IOException;

        /** Captures the final state, under the index and term of the new snapshot. */
        ReplicatedState.Snapshot finish(long index, long term) throws IOException;
    }

    /** Moves the segments of a damaged log out of their directory. */
    public interface Quarantine {
        void accept(List<Path> segments) throws IOException;
    }

    private LogRecovery() {}

    /** Recovers the member with the ID {@code self}. A damaged log is left out, so its entries are lost. */
    public static void run(Path directory, long self, State state, Quarantine quarantine) throws IOException {
        RaftFiles.Snapshot snapshot = RaftFiles.newestSnapshot(directory);
        long applied = state.load(snapshot.directory());
        AtomicReference<String> problem = new AtomicReference<>("");
        SegmentedLogStorage entries = openOrReplace(directory, applied > 0, quarantine, problem);
        try {
            long term = Math.max(Math.max(storedTerm(directory), snapshot.last().getTerm()),
                    RaftFiles.termAt(entries, entries.getLastLogIndex())) + 1;
            if (entries.getFirstLogIndex() <= applied + 1
                    || entries.getFirstLogIndex() <= snapshot.last().getIndex() + 1) {
                replay(entries, snapshot, applied, state);
            } else if (applied == 0) {
                throw new IOException("the beginning of the log is missing, and there is no checkpoint");
            }
            long index = Math.max(Math.max(applied, snapshot.last().getIndex()), entries.getLastLogIndex()) + 1;
            RaftTerm.write(directory, term, RaftGroup.peerOf(self));
            try (ReplicatedState.Snapshot recovered = state.finish(index, term)) {
                InitialLog.saveSnapshot(directory, List.of(self), index, term, recovered);
            }
            if (!entries.reset(index + 1)) {
                throw new IOException(problem.get());
            }
        } finally {
            entries.shutdown();
        }
    }

    private static SegmentedLogStorage openOrReplace(Path directory, boolean hasCheckpoint, Quarantine quarantine,
            AtomicReference<String> problem) throws IOException {
        Path segments = directory.resolve(JRaftLog.LOG_DIRECTORY);
        try {
            return SegmentedLogStorage.open(segments, true, _ -> {}, problem::set);
        } catch (DamagedDataException e) {
            if (!hasCheckpoint) {
                throw new IOException(e.getMessage() + ", and there is no checkpoint", e);
            }
            log.warn("Continuing from the last checkpoint, without the writes after it: {}", e.getMessage());
            quarantine.accept(SegmentedLogStorage.filesEndingWith(segments, SegmentedLogStorage.SUFFIX));
            if (Files.isSymbolicLink(segments) && Files.notExists(segments)) {
                Files.createDirectories(Files.readSymbolicLink(segments));
            }
            SegmentedLogStorage.create(segments);
            return SegmentedLogStorage.open(segments, true, _ -> {}, problem::set);
        }
    }

    private static long storedTerm(Path directory) throws IOException {
        try {
            return RaftTerm.read(directory);
        } catch (DamagedDataException e) {
            log.warn("Continuing from the term of the last entry: {}", e.getMessage());
            return 0;
        }
    }

    private static void replay(SegmentedLogStorage entries, RaftFiles.Snapshot snapshot, long applied, State state)
            throws IOException {
        if (!snapshot.isFollowedBy(entries)) {
            return;
        }
        for (long index = Math.max(applied + 1, entries.getFirstLogIndex()); index <= entries
                .getLastLogIndex(); index++) {
            LogEntry entry = entries.getEntry(index);
            if (entry == null) {
                throw new IOException("failed to read log entry " + index);
            }
            if (entry.getType() == EntryType.ENTRY_TYPE_DATA) {
                EntryFormat.apply(entry.getId().getTerm(), entry.getData(), state);
            }
        }
    }
}
