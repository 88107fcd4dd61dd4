package io.myriad.dist;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Reads and rewrites the jars of libraries. */
final class Jars {
    private static final Pattern SIGNATURE = Pattern.compile("META-INF/[^/]+\\.(SF|DSA|RSA|EC)");
    private static final Pattern LEGAL = Pattern
            .compile("(?i)(.*/)?([^/]*[-_.])?(licen[cs]e|notice|copying)s?([-_.][^/]*)?(?<!\\.class|\\.java)");

    private Jars() {}

    /** Copies a jar without its signature: the JVM verifies signed classes at each start, and never caches them. */
    static void copyUnsigned(Path source, Path target) throws IOException {
        Files.copy(source, target);
        List<String> signatures = names(target, SIGNATURE);
        if (signatures.isEmpty()) {
            return;
        }
        try (FileSystem jar = FileSystems.newFileSystem(target)) {
            for (String signature : signatures) {
                Files.delete(jar.getPath(signature));
            }
            Path file = jar.getPath(JarFile.MANIFEST_NAME);
            Manifest manifest;
            try (InputStream in = Files.newInputStream(file)) {
                manifest = new Manifest(in);
            }
            manifest.getEntries().clear(); // the digest of each class
            try (OutputStream out = Files.newOutputStream(file)) {
                manifest.write(out);
            }
        }
    }

    /** Returns the contents of a jar's licence and notice files. */
    static List<String> legalTexts(Path jar) throws IOException {
        List<String> texts = new ArrayList<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (String name : names(jar, LEGAL)) {
                try (InputStream in = zip.getInputStream(zip.getEntry(name))) {
                    texts.add(new String(in.readAllBytes(), UTF_8).replace("\r\n", "\n").stripTrailing());
                }
            }
        }
        return texts;
    }

    private static List<String> names(Path jar, Pattern pattern) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream().map(ZipEntry::getName).filter(pattern.asMatchPredicate()).sorted().toList();
        }
    }
}
