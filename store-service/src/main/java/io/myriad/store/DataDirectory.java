package io.myriad.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.store.disk.DamagedDataException;
import io.myriad.store.disk.DurableFile;
import io.myriad.store.disk.OwnerOnly;
import io.myriad.store.page.PageFile;
import io.myriad.store.raft.JRaftLog;
import io.myriad.store.raft.RaftFiles;
import io.myriad.store.server.cluster.MembersFile;
import io.myriad.store.server.member.StoreMember;
import io.myriad.store.state.DataFormat;

/** A member's data directory, locked by one process at a time. */
final class DataDirectory implements DataFormat, AutoCloseable {

    /** The directory of self-signed certificates, named as in etcd. */
    static final String FIXTURES = "fixtures";
    private static final String RAFT = "raft";
    /** The directory in which a restore builds the next {@link #RAFT} and {@link #IDENTITY_FILE}. */
    private static final String STAGING = "restore";
    private static final String IDENTITY_FILE = "member.properties";
    /** The ID that an empty member proposes for itself. It is deleted before the member's first vote. */
    private static final String PROPOSED_ID = "proposed-id";
    /** While this file is in {@link #RAFT}, the member has never run, so a missing log is not damage. */
    private static final String UNSTARTED = "unstarted";
    /** This file requests a recovery at the next start, and is deleted when that is complete. */
    private static final String RECOVER = "recover";

    private final Path directory;
    private final FileChannel lockFile;
    private final FileLock lock;
    private volatile @Nullable Identity identity;

    /** Creates a member's initial state, if it has any, in a directory that does not exist yet. */
    interface FirstState {
        void make(Path raftDirectory) throws IOException;
    }

    private DataDirectory(Path directory, FileChannel lockFile, FileLock lock) {
        this.directory = directory;
        this.lockFile = lockFile;
        this.lock = lock;
    }

    /**
     * Opens or creates the directory. If it is in use or is etcd's, changes nothing and throws with a message for the
     * user.
     */
    static DataDirectory open(Path directory) throws IOException {
        OwnerOnly.create(directory);
        FileChannel lockFile = OwnerOnly.open(directory.resolve("lock"), Set.of(StandardOpenOption.CREATE,
                StandardOpenOption.WRITE));
        try {
            FileLock lock = tryLock(lockFile);
            if (lock == null) {
                throw new IOException("data directory " + directory + " is in use by another process");
            }
            if (Files.exists(directory.resolve("member")) && Files.notExists(directory.resolve(IDENTITY_FILE))) {
                throw new IOException("data directory " + directory + " was written by etcd and is not compatible");
            }
            finishRestore(directory);
            OwnerOnly.restrict(directory);
            return new DataDirectory(directory, lockFile, lock);
        } catch (IOException | RuntimeException e) {
            lockFile.close();
            throw e;
        }
    }

    private static @Nullable FileLock tryLock(FileChannel file) throws IOException {
        try {
            return file.tryLock();
        } catch (OverlappingFileLockException e) {
            return null;
        }
    }

    /**
     * Replaces the data with that of a committed restore, and discards an uncommitted one. The identity file is moved
     * last, so that the next start continues if the process is killed.
     */
    private static void finishRestore(Path directory) throws IOException {
        Path staging = directory.resolve(STAGING);
        if (Files.exists(staging.resolve(IDENTITY_FILE))) {
            if (Files.exists(staging.resolve(RAFT))) {
                for (Path file : linkedLog(directory)) {
                    delete(file);
                }
                delete(directory.resolve(RAFT));
                Files.move(staging.resolve(RAFT), directory.resolve(RAFT));
                DurableFile.force(directory);
            }
            Files.move(staging.resolve(IDENTITY_FILE), directory.resolve(IDENTITY_FILE),
                    StandardCopyOption.ATOMIC_MOVE);
            DurableFile.force(directory);
        }
        delete(staging);
    }

    /** Returns the files in {@code --wal-dir}, which may be a mount point; none without that flag. */
    private static List<Path> linkedLog(Path directory) throws IOException {
        Path log = directory.resolve(RAFT).resolve(JRaftLog.LOG_DIRECTORY);
        return Files.isSymbolicLink(log) ? DamagedFiles.othersIn(log) : List.of();
    }

    /**
     * Whether no member has used the directory. Other files do not count, since it may be a mount point or contain
     * certificates.
     */
    boolean isEmpty() throws IOException {
        return Files.notExists(directory.resolve(IDENTITY_FILE)) && Files.notExists(directory.resolve(RAFT))
                && DamagedFiles.in(directory).isEmpty();
    }

    /** Returns a random member ID, which stays the same until the member has an identity. */
    long proposedId() throws IOException {
        Path file = directory.resolve(PROPOSED_ID);
        if (Files.notExists(file) || Files.size(file) != Long.BYTES) {
            DurableFile.replace(file,
                    ByteBuffer.allocate(Long.BYTES).putLong(new SecureRandom().nextLong() | 1).array());
        }
        return ByteBuffer.wrap(Files.readAllBytes(file)).getLong();
    }

    /**
     * Gives the directory to a new member. The state is created under a temporary name and renamed ({@link #load})
     * once the identity is written. If the process is killed before that, the next start begins again.
     */
    void begin(NewMember first, FirstState content) throws IOException {
        Path state = DurableFile.temporaryPath(raft());
        delete(state);
        try {
            content.make(state);
            markUnstarted(state, first);
        } catch (IOException | RuntimeException e) {
            delete(state);
            throw e;
        }
        first.identity().write(directory.resolve(IDENTITY_FILE));
    }

    private static void markUnstarted(Path raft, NewMember member) throws IOException {
        OwnerOnly.create(raft);
        new MembersFile(raft).write(member.membership());
        DurableFile.replace(raft.resolve(UNSTARTED), new byte[0]);
    }

    /**
     * Reads the identity, and creates the log of a member that has never run.
     *
     * @param logDirectory the value of {@code --wal-dir}, or null
     * @throws DamagedDataException if the identity, the Raft directory or the page file is lost
     */
    Identity load(@Nullable Path logDirectory) throws IOException {
        Path file = directory.resolve(IDENTITY_FILE);
        if (Files.notExists(file)) {
            throw new DamagedDataException(
                    "data directory " + directory + " has a member's files but no " + IDENTITY_FILE);
        }
        Identity found = Identity.read(file);
        if (found.format() < OLDEST || found.format() > LATEST) {
            throw new IOException("data directory " + directory + " has format " + found.format()
                    + ", this version reads formats " + OLDEST + " to " + LATEST);
        }
        found.write(file);
        identity = found;
        deleteDurably(directory.resolve(PROPOSED_ID));
        if (Files.exists(DurableFile.temporaryPath(raft()))) {
            DurableFile.publish(raft());
        }
        if (Files.notExists(raft())) {
            throw new DamagedDataException("the Raft log and the state are missing: there is no " + raft());
        }
        OwnerOnly.restrictAll(raft());
        if (logDirectory != null) {
            keepLogIn(logDirectory);
        }
        Path pages = raft().resolve(StoreMember.PAGE_FILE);
        if (Files.exists(raft().resolve(UNSTARTED))) {
            RaftFiles.create(raft());
            PageFile.open(pages).close();
            DurableFile.force(raft());
            deleteDurably(raft().resolve(UNSTARTED));
        }
        // Opening would create an empty page file, and clear the value store that the missing one refers to. Only a
        // recovery can do without it, if the log is complete.
        boolean missing = Files.notExists(pages) || Files.size(pages) == 0;
        if (missing && (!isRecoveryRequested() || RaftFiles.hasSnapshot(raft()))) {
            throw new DamagedDataException("the state is missing: " + pages + " is absent or empty");
        }
        return found;
    }

    /** Moves the remaining files of a damaged member aside, so that a new member can {@link #begin}. */
    void moveAside() throws IOException {
        DamagedFiles.moveAside(linkedLog(directory));
        DamagedFiles.moveAside(List.of(directory.resolve(IDENTITY_FILE), raft()));
    }

    /** Returns the file that requests a recovery. */
    Path recoveryRequest() {
        return directory.resolve(RECOVER);
    }

    boolean isRecoveryRequested() { return Files.exists(recoveryRequest()); }

    void requestRecovery() throws IOException {
        DurableFile.replace(recoveryRequest(), new byte[0]);
    }

    void endRecovery() throws IOException {
        deleteDurably(recoveryRequest());
    }

    private static void deleteDurably(Path file) throws IOException {
        if (Files.deleteIfExists(file)) {
            DurableFile.force(Objects.requireNonNull(file.toAbsolutePath().getParent()));
        }
    }

    private static void delete(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
        }
    }

    @Override
    public int current() {
        return Objects.requireNonNull(identity).format();
    }

    @Override
    public synchronized void raise(int format) throws IOException {
        Identity before = Objects.requireNonNull(identity);
        if (format > before.format()) {
            Identity raised = new Identity(before.clusterId(), before.memberId(), before.joined(), format);
            raised.write(directory.resolve(IDENTITY_FILE));
            identity = raised;
        }
    }

    /** Returns the directory for the files of a restore, which need not exist. */
    Path staging() {
        return directory.resolve(STAGING);
    }

    /** Returns the directory in which a restore builds the log and the state. */
    Path stagedRaft() {
        return staging().resolve(RAFT);
    }

    /** Makes the next start use {@link #stagedRaft}, as the given member. */
    void commitStaged(NewMember restored) throws IOException {
        markUnstarted(stagedRaft(), restored);
        DurableFile.force(directory);
        restored.identity().write(staging().resolve(IDENTITY_FILE));
    }

    /** Deletes the files of a restore that is not committed. */
    void discardStaged() throws IOException {
        delete(staging());
    }

    /** Returns the directory of the Raft log, hard state and snapshots. */
    Path raft() {
        return directory.resolve(RAFT);
    }

    /**
     * Places the Raft log in another directory ({@code --wal-dir}). A link records the location, so a later start
     * without the flag finds it too.
     *
     * @throws IOException with a message for the user if the log is already elsewhere, or the directory belongs to
     *         another member
     */
    private void keepLogIn(Path elsewhere) throws IOException {
        Path place = elsewhere.toAbsolutePath().normalize();
        Path log = raft().resolve(JRaftLog.LOG_DIRECTORY);
        OwnerOnly.create(place);
        if (Files.exists(log, LinkOption.NOFOLLOW_LINKS)) {
            if (!Files.exists(log) || !Files.isSameFile(log, place)) {
                throw new IOException("--wal-dir is " + place + " but the log is already in "
                        + (Files.isSymbolicLink(log) ? Files.readSymbolicLink(log) : log)
                        + ": move the log files and update the symbolic link " + log);
            }
            return;
        }
        requireOwnLog(place);
        OwnerOnly.restrict(place);
        Files.createSymbolicLink(log, place);
        DurableFile.force(raft());
    }

    /** Refuses a {@code --wal-dir} whose files no link claims, since they may be those of another, running member. */
    void requireOwnLog(Path place) throws IOException {
        if (!Files.isSymbolicLink(raft().resolve(JRaftLog.LOG_DIRECTORY)) && !DamagedFiles.othersIn(place).isEmpty()) {
            throw new IOException("--wal-dir " + place + " is not empty and does not belong to this member;"
                    + " if its member has lost its data, move the files elsewhere");
        }
    }

    @Override
    public void close() throws IOException {
        lock.release();
        lockFile.close();
    }
}
