package io.myriad.importer.source;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;

import io.myriad.importer.copy.ClusterCopy;
import io.myriad.importer.copy.Copy;
import io.myriad.importer.copy.Notes;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Writes files as directories and archives, and imports them. */
final class Bundles {
    private Bundles() {}

    static byte[] tar(Map<String, String> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream out = new TarArchiveOutputStream(bytes)) {
            out.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (Map.Entry<String, String> file : new TreeMap<>(files).entrySet()) {
                byte[] content = file.getValue().getBytes(UTF_8);
                TarArchiveEntry entry = new TarArchiveEntry(file.getKey());
                entry.setSize(content.length);
                out.putArchiveEntry(entry);
                out.write(content);
                out.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }

    static byte[] zip(Map<String, String> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> file : new TreeMap<>(files).entrySet()) {
                out.putNextEntry(new ZipEntry(file.getKey()));
                out.write(file.getValue().getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    static Path write(Path directory, Map<String, String> files) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = directory.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        return directory;
    }

    static Copy read(Path path) throws IOException {
        Notes notes = new Notes();
        ClusterCopy copy = new ClusterCopy(notes, InstantSource.system(), new Random(1));
        Dump.read(path, copy::add, notes);
        return copy.finish();
    }

    static Copy read(byte[] file) throws IOException {
        Notes notes = new Notes();
        ClusterCopy copy = new ClusterCopy(notes, InstantSource.system(), new Random(1));
        Dump.read("dump", () -> new SeekableInMemoryByteChannel(file), copy::add, notes);
        return copy.finish();
    }

    /** Returns the cause, kind and namespace of each gap. */
    static List<String> gaps(Copy copy) {
        return copy.gaps().all().stream().map(gap -> (gap.cause() + " " + gap.kind() + " " + gap.namespace()).strip())
                .toList();
    }
}
