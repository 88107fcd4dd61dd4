package io.myriad.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.store.disk.DurableFile;
import io.myriad.store.disk.OwnerOnly;
import io.myriad.store.raft.JRaftLog;

/**
 * A member's data directory, locked by one process at a time. {@code member.properties} holds the format, cluster ID
 * and member ID. It is written when the directory is empty, by a restore and by a migration, and takes precedence over flags.
 */
final class DataDirectory implements AutoCloseable {

    /**
     * Format 1 kept the state in Raft snapshots, and 2 in a page file. In 3, the log identifies members by ID instead
     * of by address. In 4, the page file may contain compressed values.
     */
    private static final int FORMAT = 4;
    /** The oldest format that is read. Its files are valid in the current format, so only the number changes. */
    private static final int UNCOMPRESSED_FORMAT = 3;
    private static final String RAFT = "raft";
    /** The directory in which a restore builds the next {@link #RAFT} and {@link #IDENTITY_FILE}. */
    private static final String STAGING = "restore";
    private static final String IDENTITY_FILE = "member.properties";
    /** The directory of self-signed certificates, named as in etcd. */
    static final String FIXTURES = "fixtures";

    private final Path directory;
    private final FileChannel lockFile;
    private final FileLock lock;
    private final Identity identity;

    /**
     * The member that owns the directory.
     *
     * @param joined whether the member joined a running cluster
     */
    record Identity(long clusterId, long memberId, boolean joined) {}

    /** Initializes an empty directory; throws with a message for the user. */
    interface First {
        /** Determines the cluster ID and member ID. */
        Identity identity() throws IOException;

        /**
         * Creates the initial files, if any, in a directory that does not exist yet. If it fails, the directory is
         * deleted.
         */
        void makeState(Identity identity, Path raftDirectory) throws IOException;
    }

    private DataDirectory(Path directory, FileChannel lockFile, FileLock lock, Identity identity) {
        this.identity = identity;
        this.directory = directory;
        this.lockFile = lockFile;
        this.lock = lock;
    }

    /**
     * Opens or creates the directory. If it is in use or is not a store's, changes nothing and throws with a message
     * for the user.
     */
    static DataDirectory open(Path directory, First first) throws IOException {
        OwnerOnly.create(directory);
        FileChannel lockFile = OwnerOnly.open(directory.resolve("lock"), Set.of(StandardOpenOption.CREATE,
                StandardOpenOption.WRITE));
        try {
            FileLock lock = tryLock(lockFile);
            if (lock == null) {
                throw new IOException("data directory " + directory + " is in use by another process");
            }
            finishRestore(directory);
            Identity identity = identity(directory, first);
            OwnerOnly.restrict(directory);
            return new DataDirectory(directory, lockFile, lock, identity);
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
                deleteLinkedLog(directory.resolve(RAFT).resolve(JRaftLog.LOG_DIRECTORY));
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

    /** Empties {@code --wal-dir}, which may be a mount point. */
    private static void deleteLinkedLog(Path log) throws IOException {
        if (Files.isSymbolicLink(log) && Files.isDirectory(log)) {
            try (Stream<Path> files = Files.list(log)) {
                for (Path file : files.toList()) {
                    delete(file);
                }
            }
        }
    }

    private static Identity identity(Path directory, First first) throws IOException {
        Path file = directory.resolve(IDENTITY_FILE);
        if (!Files.exists(file)) {
            requireUnused(directory);
            return begin(directory, first);
        }
        Properties identity = new Properties();
        try (var in = Files.newInputStream(file)) {
            identity.load(in);
        }
        String format = identity.getProperty("format", "");
        boolean outdated = format.equals(Integer.toString(UNCOMPRESSED_FORMAT));
        if (!outdated && !format.equals(Integer.toString(FORMAT))) {
            throw new IOException("data directory " + directory + " has format " + format
                    + ", this version reads formats " + UNCOMPRESSED_FORMAT + " and " + FORMAT);
        }
        Identity found = new Identity(Long.parseUnsignedLong(identity.getProperty("cluster-id", ""), 16),
                Long.parseUnsignedLong(identity.getProperty("member-id", ""), 16),
                Boolean.parseBoolean(identity.getProperty("joined")));
        if (outdated) {
            // This precedes the first compressed value, which older versions would misread.
            writeIdentity(file, found);
        }
        return found;
    }

    /**
     * The state is created under a temporary name and renamed ({@link #raft}) once the identity is written. If the
     * process is killed before that, the next start begins again.
     */
    private static Identity begin(Path directory, First first) throws IOException {
        Identity made = first.identity();
        Path state = DurableFile.temporaryPath(directory.resolve(RAFT));
        delete(state);
        try {
            first.makeState(made, state);
        } catch (IOException | RuntimeException e) {
            delete(state);
            throw e;
        }
        writeIdentity(directory.resolve(IDENTITY_FILE), made);
        return made;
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

    /**
     * Rejects only files that would be mistaken for a member's, since the directory may be a mount point or contain
     * certificates.
     */
    private static void requireUnused(Path directory) throws IOException {
        if (Files.exists(directory.resolve("member"))) {
            throw new IOException(
                    "data directory " + directory + " was written by etcd and is not compatible");
        }
        if (Files.exists(directory.resolve(RAFT))) {
            throw new IOException("data directory " + directory + " has a member's " + RAFT + " but no " + IDENTITY_FILE
                    + ": restore it from a backup, or remove the directory and add the member again");
        }
    }

    private static void writeIdentity(Path file, Identity made) throws IOException {
        String text = "# Do not edit.\nformat=" + FORMAT + "\ncluster-id="
                + Long.toHexString(made.clusterId) + "\nmember-id=" + Long.toHexString(made.memberId) + "\njoined="
                + made.joined + "\n";
        DurableFile.replace(file, text.getBytes(StandardCharsets.UTF_8));
    }

    Identity identity() {
        return identity;
    }

    /** Returns the directory for the files of a restore, which need not exist. */
    Path staging() {
        return directory.resolve(STAGING);
    }

    /** Returns the directory in which a restore builds the log and the state. */
    Path stagedRaft() {
        return staging().resolve(RAFT);
    }

    /** Makes the next start use {@link #stagedRaft}, with this identity. */
    void commitStaged(Identity restored) throws IOException {
        DurableFile.force(directory);
        writeIdentity(staging().resolve(IDENTITY_FILE), restored);
    }

    /** Deletes the files of a restore that is not committed. */
    void discardStaged() throws IOException {
        delete(staging());
    }

    /** Returns the directory of the Raft log, hard state and snapshots. */
    Path raft() throws IOException {
        Path raft = directory.resolve(RAFT);
        if (Files.exists(DurableFile.temporaryPath(raft))) {
            DurableFile.publish(raft);
        }
        Files.createDirectories(raft);
        OwnerOnly.restrictAll(raft);
        return raft;
    }

    /**
     * Places the Raft log in another directory ({@code --wal-dir}). A link records the location, so a later start
     * without the flag finds it too.
     *
     * @throws IOException with a message for the user if the log is already elsewhere, or the directory belongs to
     *         another member
     */
    void keepLogIn(Path elsewhere) throws IOException {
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
        try (Stream<Path> files = Files.list(place)) {
            if (files.findAny().isPresent()) {
                throw new IOException("--wal-dir " + place + " is not empty and does not belong to this member");
            }
        }
        OwnerOnly.restrict(place);
        Files.createSymbolicLink(log, place);
        DurableFile.force(raft());
    }

    @Override
    public void close() throws IOException {
        lock.release();
        lockFile.close();
    }
}
