package io.myriad.throwaway;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.myriad.files.TextFile;
import io.myriad.terminal.UserError;

/** A text file of a test, from the file system or from a jar. */
public record SourceFile(String name, String text) {
    private static final Pattern MANIFEST = Pattern.compile("(?!kustomization\\.).*\\.(ya?ml|json)");

    /** Reads {@code file:} and {@code jar:} URLs. A directory stands for its YAML and JSON files. */
    public static List<SourceFile> read(List<String> urls) throws IOException {
        List<SourceFile> files = new ArrayList<>();
        for (String url : urls) {
            URI uri = URI.create(url);
            if (url.startsWith("jar:file:") && uri.toURL().openConnection() instanceof JarURLConnection entry) {
                Path jar = Path.of(URI.create(entry.getJarFileURL().toString()));
                try (FileSystem content = FileSystems.newFileSystem(jar)) {
                    files.addAll(read(jar + "!", content.getPath("/" + entry.getEntryName())));
                }
            } else if (url.startsWith("file:")) {
                files.addAll(read("", Path.of(uri)));
            } else {
                throw new UserError(url + " is neither a file nor in a jar; copy it to a file and name that");
            }
        }
        return files;
    }

    private static List<SourceFile> read(String namePrefix, Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of(new SourceFile(namePrefix + path, TextFile.read(path)));
        }
        List<SourceFile> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(path)) {
            for (Path entry : entries.filter(Files::isRegularFile).sorted().toList()) {
                if (MANIFEST.matcher(String.valueOf(entry.getFileName())).matches()) {
                    files.addAll(read(namePrefix, entry));
                }
            }
        }
        if (files.isEmpty()) {
            throw new UserError(namePrefix + path + " has no YAML or JSON files; name the directory that has them, "
                    + "and generate them before the tests run");
        }
        return files;
    }
}
