package io.myriad.cli.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The scheduled backups of one cluster in a directory, such as {@code myriad-20270108T120000Z.zip}. Other files are
 * left alone.
 */
record BackupDirectory(Path directory, String cluster) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** Returns the path for a backup. */
    Path file(Instant time, boolean encrypted) {
        return directory.resolve(cluster + "-" + TIME.format(time) + (encrypted ? ".zip.age" : ".zip"));
    }

    /** Returns the backups by their times. A time in the future stems from a wrong clock, and does not count. */
    NavigableMap<Instant, Path> list(Instant now) throws IOException {
        Pattern name = Pattern.compile(Pattern.quote(cluster) + "-(\\d{8}T\\d{6}Z)\\.zip(\\.age)?");
        NavigableMap<Instant, Path> backups = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            files.forEach(file -> {
                Matcher parts = name.matcher(String.valueOf(file.getFileName()));
                if (parts.matches()) {
                    backups.put(TIME.parse(parts.group(1), Instant::from), file);
                }
            });
        }
        return backups.headMap(now, true);
    }

    /** Points the link {@code CLUSTER-latest} to a new backup, and deletes the oldest ones beyond a number. */
    void complete(Path saved, int keep, Instant now) throws IOException {
        for (Path old : list(now).descendingMap().values().stream().skip(keep).toList()) {
            Files.delete(old);
        }
        Path link = directory.resolve("." + cluster + "-latest");
        Files.deleteIfExists(link);
        Files.move(Files.createSymbolicLink(link, directory.relativize(saved)), directory.resolve(cluster + "-latest"),
                StandardCopyOption.ATOMIC_MOVE);
    }
}
