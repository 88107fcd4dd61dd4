package io.myriad.importer.source;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.importer.copy.Gaps;
import io.myriad.importer.copy.Notes;

/** Reads the files of a directory or an archive. A file that cannot be used is noted as a gap. */
record DumpFiles(ObjectSink sink, Notes notes) {
    /** The limit on the files that describe a bundle, which are read into memory. */
    private static final int DESCRIPTION_BYTES_MAX = 16 << 20;

    /** Reads a tree, whose paths are known beforehand because they determine the layout. */
    void read(FileTree tree, Set<String> paths) throws IOException {
        FileRoles roles = new FileRoles(paths, notes.coverage());
        tree.forEach(file -> {
            switch (roles.of(file.path())) {
                case FileRole.Resources(PathHint hint) -> readResources(file, hint);
                case FileRole.CollectorErrors(String resource) -> {
                    if (CollectorErrors.concernObjects(resource)) {
                        readDescription(file, new PathHint(resource, ""),
                                errors -> CollectorErrors.note(resource, errors, file.place(), notes));
                    }
                }
                case FileRole.BackupSpec() -> readDescription(file, PathHint.NONE,
                        backup -> new VeleroBackup(backup).describe(notes.coverage()));
                case FileRole.BackupContents() -> readBackup(tree, file);
                case FileRole.Repetition() -> {}
                case FileRole.Other(String remark) -> notes.leftOut(remark, file.place());
            }
        });
    }

    private void readResources(FileTree.Entry file, PathHint hint) {
        DumpDocuments documents = new DumpDocuments(file.place(), hint, sink, notes);
        try (InputStream in = file.content().open()) {
            documents.read(in);
        } catch (IOException e) {
            skip(new UnusableFile(file.place(), e), hint);
        } catch (UnusableFile e) {
            skip(e, documents.agreesWithPath() ? hint : PathHint.NONE);
        }
    }

    private void readDescription(FileTree.Entry file, PathHint hint, Consumer<JsonNode> reader) {
        try (InputStream in = file.content().open()) {
            reader.accept(JsonMapper.shared().readTree(in.readNBytes(DESCRIPTION_BYTES_MAX)));
        } catch (IOException e) {
            skip(new UnusableFile(file.place(), e), hint);
        } catch (JacksonException e) {
            skip(new UnusableFile(file.place(), "truncated or invalid JSON"), hint);
        }
    }

    private void readBackup(FileTree tree, FileTree.Entry file) throws IOException {
        // An archive is read twice, which a stream within another one does not allow.
        Optional<Archive> archive = tree instanceof Directory
                ? Archive.of(file.place(), () -> Files.newByteChannel(Path.of(file.place())))
                : Optional.empty();
        if (archive.isPresent()) {
            read(archive.get(), archive.get().paths());
        } else {
            skip(new UnusableFile(file.place(), "not an archive, or within another one"), PathHint.NONE);
        }
    }

    private void skip(UnusableFile problem, PathHint hint) {
        String detail = String.valueOf(problem.getMessage());
        notes.leftOut("files that cannot be used, from the error onward", detail);
        notes.coverage().add(hint.gap(Gaps.Cause.SKIPPED_FILE, detail));
    }
}
