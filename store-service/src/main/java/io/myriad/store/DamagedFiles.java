package io.myriad.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.disk.DurableFile;
import io.myriad.store.disk.OwnerOnly;

/** Keeps the remaining files of a damaged member in directories named {@code damaged-TIME}, which no member deletes. */
final class DamagedFiles {

    private static final String PREFIX = "damaged-";
    private static final Logger log = LoggerFactory.getLogger(DamagedFiles.class);

    private DamagedFiles() {}

    /** Moves the existing ones among some files of one directory into a new subdirectory of it. */
    static void moveAside(List<Path> files) throws IOException {
        List<Path> present = files.stream().filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS)).toList();
        if (present.isEmpty()) {
            return;
        }
        Path parent = Objects.requireNonNull(present.getFirst().toAbsolutePath().getParent());
        Path target = parent.resolve(PREFIX + Instant.now().truncatedTo(ChronoUnit.MILLIS).toString().replace(":", ""));
        OwnerOnly.create(target);
        for (Path file : present) {
            Files.move(file, target.resolve(file.getFileName()));
        }
        DurableFile.force(target);
        DurableFile.force(parent);
        log.warn("Moved the damaged member's files to {}", target);
    }

    /** Returns the subdirectories with files that were moved aside. */
    static List<Path> in(Path directory) throws IOException {
        return list(directory).stream().filter(DamagedFiles::isAside).toList();
    }

    /** Returns all other entries of a directory. */
    static List<Path> othersIn(Path directory) throws IOException {
        return list(directory).stream().filter(file -> !isAside(file)).toList();
    }

    private static boolean isAside(Path file) {
        return file.getFileName().toString().startsWith(PREFIX);
    }

    private static List<Path> list(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }
}
