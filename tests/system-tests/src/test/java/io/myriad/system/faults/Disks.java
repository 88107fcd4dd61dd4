package io.myriad.system.faults;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import io.myriad.testing.Directories;

/** Fills and damages the disks of the store's members. Each data directory is a tmpfs. */
final class Disks {
    static final long SIZE_BYTES = 1L << 30;

    private static final int LOG_HEADER_BYTES = 24;
    /** More than the padding of a log frame, which no checksum covers. */
    private static final int OVERWRITTEN_BYTES = 16;
    /** The log may grow between measuring a disk and shrinking it. */
    private static final int SHRINK_ATTEMPTS = 5;

    private final FaultyCluster cluster;

    Disks(FaultyCluster cluster) {
        this.cluster = cluster;
    }

    void fill(Instance member, int freeMebibytes) throws IOException {
        FileStore disk = Files.getFileStore(cluster.data(member));
        for (int attempt = 1;; attempt++) {
            try {
                // A size of zero would mean no limit.
                resize(member,
                        Math.max(1, disk.getTotalSpace() - disk.getUsableSpace() + ((long) freeMebibytes << 20)));
                return;
            } catch (AssertionError e) {
                if (attempt == SHRINK_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    void makeRoom(Instance member) {
        resize(member, SIZE_BYTES);
    }

    private void resize(Instance member, long bytes) {
        cluster.run("mount", "-o", "remount,size=" + bytes, cluster.data(member).toString());
    }

    /** Damages the files of a member that is not running. */
    void damage(Instance member, Damage damage, RandomGenerator random) throws IOException {
        Path data = cluster.data(member);
        Path raft = data.resolve("raft");
        Path pages = raft.resolve("state.pages");
        Path identity = data.resolve("member.properties");
        switch (damage) {
            case EVERYTHING_DELETED -> delete(children(data));
            case RAFT_DIRECTORY_DELETED -> Directories.delete(raft);
            case LOG_DELETED -> delete(children(raft.resolve("log")).stream().filter(Disks::isSegment).toList());
            case LOG_CUT_TO_HEADER -> truncate(lastSegment(raft), LOG_HEADER_BYTES);
            case LOG_CUT_IN_HALF -> truncate(lastSegment(raft), writtenBytes(lastSegment(raft)) / 2);
            case LOG_OVERWRITTEN -> overwrite(lastSegment(raft), random.nextInt(writtenBytes(lastSegment(raft)) / 2));
            case RAFT_META_DELETED -> Files.delete(raft.resolve("meta/raft_meta"));
            case PAGE_FILE_DELETED -> Files.delete(pages);
            case PAGE_FILE_EMPTIED -> truncate(pages, 0);
            case PAGE_FILE_OVERWRITTEN -> overwrite(pages, random.nextInt((int) Files.size(pages) - OVERWRITTEN_BYTES));
            case IDENTITY_DELETED -> Files.delete(identity);
            case IDENTITY_EMPTIED -> truncate(identity, 0);
        }
    }

    private static List<Path> children(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    private static boolean isSegment(Path file) {
        return file.toString().endsWith(".log");
    }

    private static Path lastSegment(Path raft) throws IOException {
        return children(raft.resolve("log")).stream().filter(Disks::isSegment).toList().getLast();
    }

    private static void delete(List<Path> files) throws IOException {
        for (Path file : files) {
            Directories.delete(file);
        }
    }

    /** Returns the size of a segment without its preallocated zeros. */
    private static int writtenBytes(Path segment) throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--;
        }
        return end;
    }

    private static void truncate(Path file, int length) throws IOException {
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), length));
    }

    private static void overwrite(Path file, int offset) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        for (int i = offset; i < offset + OVERWRITTEN_BYTES; i++) {
            bytes[i] ^= 0x55;
        }
        Files.write(file, bytes);
    }
}
