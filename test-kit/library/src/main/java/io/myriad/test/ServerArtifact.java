package io.myriad.test;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import org.jspecify.annotations.Nullable;

/**
 * The server for this platform, as the artifact {@code myriad-test-server} has it on the class path.
 *
 * @param id identifies the content
 * @param modified the time that the files must have for the JVM to accept its startup cache
 * @param mebibytes the unpacked size
 */
record ServerArtifact(URL archive, String id, FileTime modified, int mebibytes) {
    /** Lists the unpacked files. It is written last. */
    private static final String INDEX = "index";
    private static final int BUFFER_BYTES = 1 << 16;

    static String platform(String system, String architecture) {
        String family = system.equals("Linux") ? "linux" : system.startsWith("Mac") ? "darwin" : "";
        String processor = switch (architecture) {
            case "amd64", "x86_64" -> "amd64";
            case "aarch64" -> "arm64";
            default -> "";
        };
        if (family.isEmpty() || processor.isEmpty()) {
            throw new MyriadException("Myriad does not run on " + system + " (" + architecture
                    + "); run the tests on Linux or macOS with amd64 or arm64, for example in WSL 2 or a container");
        }
        return family + "-" + processor;
    }

    /** Finds the server. The library's version is null if it does not run from its jar. */
    static ServerArtifact find(ClassLoader loader, String platform, @Nullable String libraryVersion) {
        URL archive = loader.getResource("META-INF/myriad/" + platform + "/server.zip");
        Properties properties = new Properties();
        try (InputStream in = loader.getResourceAsStream("META-INF/myriad/" + platform + "/server.properties")) {
            if (archive == null || in == null) {
                throw new MyriadException("the server is not on the class path; add the test dependency "
                        + "io.myriad:myriad-test-server with the classifier " + platform);
            }
            properties.load(in);
        } catch (IOException e) {
            throw new MyriadException("cannot read " + archive + "; delete the jar, so that the build fetches it again",
                    e);
        }
        String version = properties.getProperty("version", "");
        if (libraryVersion != null && !libraryVersion.equals(version)) {
            throw new MyriadException("myriad-test is " + libraryVersion + ", but myriad-test-server is " + version
                    + "; use the same version of both");
        }
        return new ServerArtifact(archive, String.join("-", version, platform, properties.getProperty("checksum", "")),
                FileTime.from(Instant.parse(properties.getProperty("modified", ""))),
                Integer.parseInt(properties.getProperty("mebibytes", "")));
    }

    /** Checks every file, since cleaners of temporary directories delete single ones. */
    static boolean isUnpacked(Path directory) throws IOException {
        Path index = directory.resolve(INDEX);
        return Files.exists(index)
                && Files.readAllLines(index).stream().allMatch(name -> Files.exists(directory.resolve(name)));
    }

    void unpack(Path directory) throws IOException {
        List<String> names = new ArrayList<>();
        try (ZipInputStream zip = new ZipInputStream(new BufferedInputStream(archive.openStream(), BUFFER_BYTES))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!entry.isDirectory()) {
                    write(zip, directory, entry.getName());
                    names.add(entry.getName());
                }
            }
        }
        Files.write(directory.resolve(INDEX), names);
    }

    private void write(InputStream content, Path directory, String name) throws IOException {
        Path file = directory.resolve(name).normalize();
        if (!file.startsWith(directory)) {
            throw new IOException("the entry " + name + " is outside the archive");
        }
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES)) {
            content.transferTo(out);
        }
        Files.setLastModifiedTime(file, modified);
        if (name.startsWith("runtime/bin/") || name.endsWith("/jspawnhelper")) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        }
    }
}
