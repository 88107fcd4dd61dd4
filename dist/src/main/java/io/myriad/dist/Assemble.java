package io.myriad.dist;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Assembles the jars of one or more programs in a directory that can be moved: {@code lib/} has each library once, and
 * {@code NAME.jar} is an empty jar whose manifest has the class path of a program.
 *
 * <pre>
 * Assemble DIRECTORY NAME=JAR...
 * </pre>
 *
 * <p>The file {@code classpath} beside a program's jar lists its libraries.
 */
public final class Assemble {
    /** The classifiers of Netty's native libraries, such as {@code -linux-x86_64.jar}. */
    private static final Pattern NATIVE = Pattern.compile(".*-(linux|osx|windows)-\\w+\\.jar");

    private final Path directory;
    private final String platform;
    /** The source of each file in {@code lib/}. */
    private final Map<String, Path> sources = new HashMap<>();

    /** Creates an assembler that omits the native libraries of platforms other than the given classifier's. */
    Assemble(Path directory, String platform) {
        this.directory = directory;
        this.platform = platform;
    }

    /** Replaces the directory. */
    public static void main(String... arguments) throws IOException {
        Assemble assemble = new Assemble(Path.of(arguments[0]),
                platform(System.getProperty("os.name"), System.getProperty("os.arch")));
        assemble.clear();
        for (String program : List.of(arguments).subList(1, arguments.length)) {
            String[] parts = program.split("=", 2);
            assemble.add(parts[0], Path.of(parts[1]));
        }
    }

    static String platform(String system, String architecture) {
        return (system.startsWith("Mac") ? "osx-" : "linux-") + switch (architecture) {
            case "amd64" -> "x86_64";
            case "aarch64" -> "aarch_64";
            default -> architecture;
        };
    }

    void clear() throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
        Files.createDirectories(directory.resolve("lib"));
    }

    void add(String name, Path jar) throws IOException {
        List<Path> jars = new ArrayList<>(List.of(jar));
        Pattern.compile(File.pathSeparator).splitAsStream(Files.readString(jar.resolveSibling("classpath")).strip())
                .map(Path::of).forEach(jars::add);
        List<String> classPath = new ArrayList<>();
        for (Path library : jars) {
            String file = String.valueOf(library.getFileName());
            if (!NATIVE.matcher(file).matches() || file.endsWith("-" + platform + ".jar")) {
                copy(library, file);
                classPath.add("lib/" + file);
            }
        }
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, String.join(" ", classPath));
        new JarOutputStream(Files.newOutputStream(directory.resolve(name + ".jar")), manifest).close();
    }

    private void copy(Path library, String file) throws IOException {
        Path earlier = sources.putIfAbsent(file, library);
        if (earlier == null) {
            Jars.copyUnsigned(library, directory.resolve("lib").resolve(file));
        } else if (!Files.isSameFile(earlier, library)) {
            throw new IOException("two libraries have the same file name: " + earlier + " and " + library);
        }
    }
}
