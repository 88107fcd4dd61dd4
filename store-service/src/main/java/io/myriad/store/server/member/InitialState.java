package io.myriad.store.server.member;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import io.myriad.store.disk.ByteSource;
import io.myriad.store.disk.DurableFile;
import io.myriad.store.disk.MappedFile;
import io.myriad.store.lease.LeaseClock;
import io.myriad.store.mvcc.ValueBudget;
import io.myriad.store.operation.ResponseHeader;
import io.myriad.store.raft.InitialLog;
import io.myriad.store.raft.Member;
import io.myriad.store.server.maintenance.DiskSpace;
import io.myriad.store.state.DataFormat;
import io.myriad.store.state.StateCheckpoint;
import io.myriad.store.state.StoreMachine;

/** Creates the initial state of a member from an etcd snapshot. */
public final class InitialState {

    /** A budget that caches no values: they are not read during the import, and may not fit in memory. */
    static final ValueBudget NO_VALUES = new ValueBudget(0, Long.MAX_VALUE);

    private InitialState() {}

    /**
     * Creates the member's files and syncs them to disk. If this throws, the files are unusable and the message gives
     * the reason.
     *
     * @param snapshot the etcd snapshot file
     * @param raftDirectory the directory for log and state, which must not exist yet
     * @param usableBytes supplies the free disk space for that directory; negative if unknown
     */
    public static void make(Path snapshot, Path raftDirectory, List<Member> members, LongSupplier usableBytes)
            throws IOException {
        if (!Files.isRegularFile(snapshot)) {
            throw new IOException("--initial-snapshot " + snapshot + ": no such file");
        }
        try (MappedFile file = new MappedFile(snapshot)) {
            make(file, 0, raftDirectory, members, usableBytes, DataFormat.LATEST);
        } catch (IOException e) {
            throw new IOException("--initial-snapshot " + snapshot + ": " + e.getMessage(), e);
        }
    }

    /**
     * Creates the member's files with a raised revision, as {@code etcdutl snapshot restore} does with
     * {@code --bump-revision} and {@code --mark-compacted}. Watches from any earlier revision then fail, so that their
     * clients list again.
     *
     * @param revision the revision of the store and of its last compaction; 0 keeps those of the snapshot
     * @param format the format of the data directory
     */
    public static void make(ByteSource snapshot, long revision, Path raftDirectory, List<Member> members,
            LongSupplier usableBytes, int format) throws IOException {
        Files.createDirectories(raftDirectory);
        DiskSpace disk = new DiskSpace(raftDirectory, usableBytes);
        StoreMachine machine = new StoreMachine(new ResponseHeader(0, 0), new LeaseClock(), System::nanoTime);
        try (StateCheckpoint checkpoint = new StateCheckpoint(raftDirectory.resolve(StoreMember.PAGE_FILE), machine,
                NO_VALUES, null)) {
            checkpoint.useFormat(() -> format);
            checkpoint.file().growWithin(disk::requireRoomFor);
            checkpoint.restoreEtcd(snapshot, revision, InitialLog.INDEX);
            InitialLog.create(raftDirectory, members,
                    new MemberSnapshots(checkpoint, disk).capture(InitialLog.INDEX, InitialLog.TERM));
        }
        // JRaft does not sync the first files of the log.
        try (Stream<Path> files = Files.walk(raftDirectory)) {
            for (Path each : files.toList()) {
                DurableFile.force(each);
            }
        }
    }
}
