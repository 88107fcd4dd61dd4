package io.myriad.test;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;

/** A user's private directory for unpacked servers and for the data of running clusters. Builds share it. */
final class WorkDirectory {
    private static final String PROPERTY = "myriad.test.directory";
    private static final String VARIABLE = "MYRIAD_TEST_DIRECTORY";
    private static final String REMEDY = "; set the system property " + PROPERTY + " or the variable " + VARIABLE
            + " to a writable directory that has free space and allows programs";
    private static final Duration LOCK_LIMIT = Duration.ofMinutes(3);
    private static final Duration LOCK_PAUSE = Duration.ofMillis(20);
    /** Unused servers, and the data of clusters whose server was killed, are deleted after this time. */
    private static final Duration RETENTION = Duration.ofDays(7);
    private static final int CLUSTER_MEBIBYTES = 128;

    private final Path root;

    WorkDirectory(Path parent) {
        root = parent.toAbsolutePath().normalize()
                .resolve("myriad-test-" + System.getProperty("user.name", "").replaceAll("\\W", "_"));
        try {
            if (root.toString().contains(":")) {
                throw new IOException("Java cannot load classes from a path with a colon");
            }
            Files.createDirectories(root,
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            requirePrivate();
        } catch (IOException e) {
            throw unusable("cannot use " + root, e);
        }
    }

    static WorkDirectory configured() {
        String given = System.getProperty(PROPERTY, System.getenv().getOrDefault(VARIABLE, ""));
        return new WorkDirectory(Path.of(given.isEmpty() ? System.getProperty("java.io.tmpdir", "/tmp") : given));
    }

    static MyriadException unusable(String problem, IOException cause) {
        String reason = cause instanceof AccessDeniedException
                ? "permission denied"
                : cause instanceof FileAlreadyExistsException
                        ? cause.getMessage() + " is not a directory"
                        : cause instanceof NoSuchFileException ? "no such directory" : cause.getMessage();
        return new MyriadException(problem + ": " + reason + REMEDY, cause);
    }

    /** Programs are run from here, so no other user may have prepared it. A new file tells who this user is. */
    private void requirePrivate() throws IOException {
        Path probe = Files.createTempFile(root, "owner-", "");
        try {
            String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(root));
            if (!Files.getOwner(root, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(probe))
                    || mode.lastIndexOf('w') > 1) {
                throw new IOException("another user owns it or can write to it");
            }
        } finally {
            Files.delete(probe);
        }
    }

    /** Returns the directory of the unpacked server. If another build is unpacking it, waits for that. */
    Path install(ServerArtifact artifact) {
        Path server = root.resolve("server-" + artifact.id());
        // A process loses its file lock when any of its threads closes the file.
        synchronized (WorkDirectory.class) {
            try (FileChannel lock = FileChannel.open(root.resolve("lock"), StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE)) {
                acquire(lock);
                deleteUnused();
                if (!ServerArtifact.isUnpacked(server)) {
                    delete(server);
                    requireSpace(artifact.mebibytes() + CLUSTER_MEBIBYTES);
                    artifact.unpack(server);
                }
                Files.setLastModifiedTime(server, FileTime.from(Instant.now()));
                return server;
            } catch (IOException e) {
                throw unusable("cannot unpack the server to " + root, e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new MyriadException("interrupted while another build unpacked the server", e);
            }
        }
    }

    Path createClusterDirectory() {
        try {
            requireSpace(CLUSTER_MEBIBYTES);
            return Files.createTempDirectory(root, "cluster-");
        } catch (IOException e) {
            throw unusable("cannot create a cluster in " + root, e);
        }
    }

    private void requireSpace(int mebibytes) throws IOException {
        long free = root.toFile().getUsableSpace() >> 20;
        if (free < mebibytes) {
            throw new IOException(mebibytes + " MiB are needed, but only " + free + " MiB are free");
        }
    }

    private static void acquire(FileChannel lock) throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + LOCK_LIMIT.toNanos();
        while (lock.tryLock() == null) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new IOException("another build has locked it for " + LOCK_LIMIT.toMinutes() + " minutes");
            }
            Thread.sleep(LOCK_PAUSE.toMillis());
        }
    }

    private void deleteUnused() throws IOException {
        long oldestMillis = Instant.now().minus(RETENTION).toEpochMilli();
        try (Stream<Path> entries = Files.list(root)) {
            for (Path entry : entries.filter(Files::isDirectory).toList()) {
                if (entry.toFile().lastModified() < oldestMillis) {
                    delete(entry);
                }
            }
        }
    }

    static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }
}
