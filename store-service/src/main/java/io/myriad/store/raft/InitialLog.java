package io.myriad.store.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;

/**
 * The log of a member that starts with existing data: a snapshot at index 1 of term 1, and no entries. All initial
 * members must start with the same data. Members that join later receive the snapshot, because no member has that
 * entry.
 */
public final class InitialLog {

    /** Index and term of the initial snapshot. */
    public static final long INDEX = 1;
    public static final long TERM = 1;

    private InitialLog() {}

    /**
     * Creates the files of a log in a directory that has none. They are not synced to disk.
     *
     * @param state the state at {@link #INDEX}; this method closes it
     */
    public static void create(Path directory, List<Member> members, ReplicatedState.Snapshot state)
            throws IOException {
        try (state) {
            saveSnapshot(directory, members.stream().map(Member::id).toList(), INDEX, TERM, state);
        }
        // The first leader is elected in the next term, so no real entry has the snapshot's index and term.
        RaftTerm.write(directory, TERM, PeerId.emptyPeer());
    }

    /** Makes a state the newest snapshot of a closed log, with the given voters. */
    static void saveSnapshot(Path directory, List<Long> voters, long index, long term, ReplicatedState.Snapshot state)
            throws IOException {
        List<String> peers = voters.stream().map(id -> RaftGroup.peerOf(id).toString()).toList();
        RaftOptions options = new RaftOptions();
        options.setSyncMeta(true);
        LocalSnapshotStorage storage = new LocalSnapshotStorage(
                directory.resolve(JRaftLog.SNAPSHOT_DIRECTORY).toString(), null, options);
        SnapshotWriter writer = storage.init(null) ? storage.create() : null;
        if (writer == null) {
            throw new IOException("failed to create a snapshot in " + directory);
        }
        try {
            boolean complete = writer.saveMeta(SnapshotMeta.newBuilder().setLastIncludedIndex(index)
                    .setLastIncludedTerm(term)
                    .addAllPeers(peers).build());
            for (String file : state.write(Path.of(writer.getPath()))) {
                complete &= writer.addFile(file);
            }
            writer.close();
            if (!complete || !writer.isOk()) {
                throw new IOException("failed to write the snapshot in " + directory);
            }
        } finally {
            storage.shutdown();
        }
    }
}
