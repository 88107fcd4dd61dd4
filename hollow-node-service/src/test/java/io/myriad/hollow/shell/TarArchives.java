package io.myriad.hollow.shell;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

import io.myriad.hollow.file.FileEntry;

/** Creates tar archives for tests. */
final class TarArchives {
    private TarArchives() {}

    /** Returns an archive of files and directories, each under a name that is not checked. */
    static byte[] of(List<Map.Entry<String, FileEntry>> entries) {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try {
            TarWriter writer = new TarWriter(archive);
            for (Map.Entry<String, FileEntry> entry : entries) {
                writer.add(entry.getKey(), entry.getValue());
            }
            writer.end();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return archive.toByteArray();
    }
}
