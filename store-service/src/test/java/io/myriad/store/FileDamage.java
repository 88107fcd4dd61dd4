package io.myriad.store;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import org.springframework.util.FileSystemUtils;

/** Ways in which a stopped member with a checkpoint and later log entries loses a part of its state. */
enum FileDamage {
    LOG_FILES_DELETED("the Raft log is missing"),
    LOG_DIRECTORY_DELETED("the Raft log is missing"),
    LOG_TRUNCATED_TO_HEADER("is truncated"),
    LOG_CORRUPT("is corrupt at byte"),
    TERM_DELETED("the term and the vote are missing"),
    TERM_TRUNCATED("raft_meta is corrupt"),
    MEMBERS_DELETED("the list of members is missing"),
    PAGE_FILE_DELETED("the state is missing"),
    PAGE_FILE_TRUNCATED("is corrupt at page"),
    SNAPSHOT_METADATA_TRUNCATED("the newest snapshot in"),
    RAFT_DIRECTORY_DELETED("the Raft log and the state are missing"),
    IDENTITY_DELETED("but no member.properties"),
    IDENTITY_CHANGED("is truncated or corrupt");

    /** A part of the message with which the member reports the damage. */
    final String message;

    FileDamage(String message) {
        this.message = message;
    }

    void apply(Path data) throws IOException {
        Path raft = data.resolve("raft");
        Path identity = data.resolve("member.properties");
        switch (this) {
            case LOG_FILES_DELETED -> {
                for (Path segment : find(raft, ".log")) {
                    Files.delete(segment);
                }
            }
            case LOG_DIRECTORY_DELETED -> FileSystemUtils.deleteRecursively(raft.resolve("log"));
            case LOG_TRUNCATED_TO_HEADER -> truncate(last(raft, ".log"), 24);
            case LOG_CORRUPT -> {
                try (RandomAccessFile file = new RandomAccessFile(last(raft, ".log").toFile(), "rw")) {
                    file.seek(44);
                    file.writeInt(0x7a7a7a7a);
                }
            }
            case TERM_DELETED -> Files.delete(raft.resolve("meta/raft_meta"));
            case TERM_TRUNCATED -> truncate(raft.resolve("meta/raft_meta"), 9);
            case MEMBERS_DELETED -> Files.delete(raft.resolve("members"));
            case PAGE_FILE_DELETED -> Files.delete(raft.resolve("state.pages"));
            case PAGE_FILE_TRUNCATED -> truncate(raft.resolve("state.pages"), 100);
            case SNAPSHOT_METADATA_TRUNCATED -> truncate(last(raft, "__raft_snapshot_meta"), 9);
            case RAFT_DIRECTORY_DELETED -> FileSystemUtils.deleteRecursively(raft);
            case IDENTITY_DELETED -> Files.delete(identity);
            case IDENTITY_CHANGED ->
                Files.writeString(identity, Files.readString(identity).replaceAll("member-id=.*", "member-id=1"));
        }
    }

    private static Path[] find(Path directory, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(suffix)).sorted().toArray(Path[]::new);
        }
    }

    private static Path last(Path directory, String suffix) throws IOException {
        Path[] files = find(directory, suffix);
        return files[files.length - 1];
    }

    private static void truncate(Path file, int length) throws IOException {
        try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw")) {
            content.setLength(length);
        }
    }
}
