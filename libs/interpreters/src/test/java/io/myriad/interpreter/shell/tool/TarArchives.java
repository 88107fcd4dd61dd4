package io.myriad.interpreter.shell.tool;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

import io.myriad.interpreter.shell.file.FileEntry;

/** Creates tar archives for tests. */
public final class TarArchives {
    private TarArchives() {}

    /** Returns an archive of files and directories, each under a name that is not checked. */
    public static byte[] of(List<Map.Entry<String, FileEntry>> entries) {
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
