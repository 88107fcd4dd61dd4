package io.myriad.importer.source;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

import io.myriad.importer.copy.Notes;
import io.myriad.terminal.UserError;

/** Reads YAML and JSON documents from a file, an archive or a directory tree. */
public final class Dump {
    private static final String SNAPSHOT_MANIFEST = "snapshot.json";

    private Dump() {}

    /**
     * Reads all objects.
     *
     * @throws UserError with the place, if the source is a single file or an archive that is truncated or invalid
     */
    public static void read(Path path, ObjectSink sink, Notes notes) throws IOException {
        if (Files.isDirectory(path)) {
            Directory directory = new Directory(path);
            new DumpFiles(sink, notes).read(directory, directory.paths());
        } else {
            read(path.toString(), () -> Files.newByteChannel(path), sink, notes);
        }
    }

    static void read(String file, Archive.Bytes bytes, ObjectSink sink, Notes notes) throws IOException {
        Optional<Archive> archive = Archive.of(file, bytes);
        if (archive.isPresent()) {
            Set<String> paths = archive.get().paths();
            if (paths.contains(SNAPSHOT_MANIFEST)) {
                throw new UserError(file + " is a ZIP archive with a snapshot of Myriad; use --from-snapshot");
            }
            new DumpFiles(sink, notes).read(archive.get(), paths);
            return;
        }
        DumpDocuments documents = new DumpDocuments(file, PathHint.of(file.substring(file.lastIndexOf('/') + 1)), sink,
                notes);
        try (InputStream in = Channels.newInputStream(bytes.open())) {
            documents.read(in);
        } catch (UnusableFile e) {
            throw new UserError(e.getMessage() + "; correct the file, or create the dump again", e);
        }
        if (documents.isKubeconfig()) {
            throw new UserError(file + " is a kubeconfig; set KUBECONFIG to it, and pass the name of a context");
        }
    }
}
