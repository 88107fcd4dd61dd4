package io.myriad.store.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;

import io.myriad.store.operation.Command;

/**
 * Rewrites the log of a member for {@code --force-new-cluster}. It appends, in one write, the entries that make this
 * member the only one of its group. Before that write the log is unchanged; after it the member needs no other. All
 * existing entries are kept and become committed.
 *
 * <p>JRaft's {@code resetPeers} is not used, since its effect would not survive a restart.
 */
public final class ForceNewClusterLog {

    /**
     * Returns the applied index of a member's state. It can be ahead of the snapshot's metadata if the state was
     * received from another member.
     */
    @FunctionalInterface
    public interface Progress {
        long appliedIndex(Path snapshot) throws IOException;
    }

    private ForceNewClusterLog() {}

    /**
     * Rewrites a closed log so that this member is the only one in its Raft group.
     *
     * @param directory the directory with the log, the vote and the snapshots
     * @param command the command that removes the other members from the state machine
     * @param payload the command's payload
     */
    public static void append(long self, Path directory, Progress progress, Command command, byte[] payload)
            throws IOException {
        RaftFiles.Snapshot snapshot = RaftFiles.newestSnapshot(directory);
        Path state = snapshot.directory();
        long applied = state == null ? 0 : progress.appliedIndex(state);
        byte[] operation = EntryFormat.pack(self, 0,
                List.of(new Proposal(command, payload, null, null, false, () -> false, reply -> {})));
        AtomicReference<String> problem = new AtomicReference<>("");
        SegmentedLogStorage log = RaftFiles.openLog(directory, true, nanos -> {}, problem::set);
        try {
            // Use a new term, so that no other member's log can have entries with the same index and term.
            long term = RaftTerm.read(directory) + 1;
            RaftTerm.write(directory, term, RaftGroup.peerOf(self));
            if (!snapshot.isFollowedBy(log) && !log.reset(snapshot.last().getIndex() + 1)
                    || log.appendEntries(entries(self, log.getLastLogIndex() + 1, applied, term, operation)) == 0) {
                throw new IOException(problem.get());
            }
        } finally {
            log.shutdown();
        }
    }

    /**
     * Returns the entries to append: the single-member configuration, then the operation. The configuration entry is
     * repeated until it is past the applied index, because the operation must not take the index of an entry that the
     * state already includes.
     */
    private static List<LogEntry> entries(long self, long first, long applied, long term, byte[] operation) {
        List<LogEntry> entries = new ArrayList<>();
        long index = first;
        do {
            LogEntry members = new LogEntry(EntryType.ENTRY_TYPE_CONFIGURATION);
            members.setId(new LogId(index++, term));
            members.setPeers(List.of(RaftGroup.peerOf(self)));
            entries.add(members);
        } while (index <= applied);
        LogEntry last = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        last.setId(new LogId(index, term));
        last.setData(ByteBuffer.wrap(operation));
        entries.add(last);
        return entries;
    }
}
