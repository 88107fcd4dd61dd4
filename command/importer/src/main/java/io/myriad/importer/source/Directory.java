package io.myriad.importer.source;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.myriad.files.FileErrors;

/** The files below a directory. Their paths begin with its name, which may be part of a layout. */
record Directory(Path root) implements FileTree {
    @Override
    public void forEach(Visitor visitor) throws IOException {
        Path name = root.toAbsolutePath().normalize().getFileName();
        for (Path file : files()) {
            String path = (name == null ? "" : name + "/")
                    + root.relativize(file).toString().replace(File.separatorChar, '/');
            visitor.visit(new Entry(path, file.toString(), () -> Files.newInputStream(file)));
        }
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        } catch (UncheckedIOException e) {
            throw new IOException(FileErrors.describe(Objects.requireNonNull(e.getCause())), e);
        }
    }
}
