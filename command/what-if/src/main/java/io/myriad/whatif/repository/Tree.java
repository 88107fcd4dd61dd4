package io.myriad.whatif.repository;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.api.tree.JsonNodes;
import io.myriad.files.FileErrors;
import io.myriad.files.TextFile;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.ManifestReader;
import io.myriad.throwaway.Place;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The files of one revision. All paths are absolute, except that of the standard input. */
final class Tree {
    private static final int FILES_MAX = 500_000;
    private static final Path WORKING_DIRECTORY = Path.of("").toAbsolutePath();

    private final Path root;
    private final List<Path> searched;
    private final Set<Path> ignored;
    private final boolean shownRelative;
    private final Map<Path, List<Path>> listings = new HashMap<>();
    private final Map<Path, List<Manifest>> objects = new HashMap<>();
    private final Map<String, List<Manifest>> byKind = new HashMap<>();

    /**
     * @param root the directory to which the paths of Flux and Argo CD are relative
     * @param searched where objects are looked up
     * @param ignored the files and directories that Git ignores
     * @param shownRelative whether the user sees paths relative to the working directory
     */
    Tree(Path root, List<Path> searched, Set<Path> ignored, boolean shownRelative) {
        this.root = root;
        this.searched = searched;
        this.ignored = ignored;
        this.shownRelative = shownRelative;
    }

    Path root() {
        return root;
    }

    /** Returns a path as the user would name it. */
    Path shown(Path path) {
        if (!shownRelative || !path.isAbsolute()) {
            return path;
        }
        return path.equals(WORKING_DIRECTORY) ? Path.of(".") : WORKING_DIRECTORY.relativize(path);
    }

    /** Returns the file of a place. */
    static Path fileOf(Place place) {
        return Path.of(place.file()).toAbsolutePath().normalize();
    }

    static Path parent(Path path) {
        return Objects.requireNonNullElse(path.getParent(), path);
    }

    static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    /** Returns a path without links, as far as it exists. */
    static Path real(Path path) {
        Path absolute = path.toAbsolutePath();
        try {
            return absolute.toRealPath();
        } catch (IOException e) {
            return absolute.getParent() == null ? absolute : real(parent(absolute)).resolve(name(absolute)).normalize();
        }
    }

    /** Resolves a path that a user's file names; empty if the text is no path. */
    static Optional<Path> resolve(Path directory, String text) {
        return text.isEmpty() || text.contains("\n") || text.contains("\0")
                ? Optional.empty()
                : Optional.of(real(directory).resolve(text).normalize());
    }

    /** Whether a file or one of its directories below another one is hidden. */
    static boolean isHidden(Path directory, Path file) {
        return ("/" + directory.relativize(file)).contains("/.");
    }

    /** Returns the files at or below a path in order, without those of other repositories and those that Git ignores. */
    List<Path> files(Path path) {
        return listings.computeIfAbsent(path, this::walk);
    }

    private List<Path> walk(Path start) {
        List<Path> files = new ArrayList<>();
        try {
            Files.walkFileTree(start, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE,
                    new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                            return !directory.equals(start) && (directory.endsWith(".git")
                                    || ignored.contains(directory) || Files.exists(directory.resolve(".git")))
                                            ? FileVisitResult.SKIP_SUBTREE
                                            : FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                            if (attributes.isRegularFile() && !file.endsWith(".git")
                                    && (file.equals(start) || !ignored.contains(file))) {
                                files.add(file);
                            }
                            if (files.size() > FILES_MAX) {
                                throw new UserError(shown(start) + " has more than " + FILES_MAX
                                        + " files; name the directories that have manifests");
                            }
                            return FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                            if (e instanceof FileSystemLoopException || e instanceof NoSuchFileException
                                    || ignored.contains(file)) {
                                return FileVisitResult.CONTINUE;
                            }
                            throw e;
                        }
                    });
        } catch (IOException e) {
            throw new UserError(FileErrors.describe(e), e);
        }
        return files.stream().sorted().toList();
    }

    /** Returns the text of a file for a search, even if its encoding is invalid; empty if there is no such file. */
    static String text(Path file) {
        try {
            byte[] bytes = Files.isRegularFile(file) ? Files.readAllBytes(file) : new byte[0];
            return new String(bytes, TextFile.charset(ByteBuffer.wrap(bytes)));
        } catch (IOException e) {
            throw new UserError(FileErrors.describe(e), e);
        }
    }

    /** Returns the YAML documents of a file; none if it is invalid. */
    static List<JsonNode> documents(Path file) {
        try {
            return YamlReader.readAll(text(file).getBytes(UTF_8));
        } catch (StatusException e) {
            return List.of();
        }
    }

    /** Returns the first YAML document of a file, or a missing node. */
    static JsonNode document(Path file) {
        return documents(file).stream().findFirst().orElse(JsonNodes.FACTORY.missingNode());
    }

    /** Returns the objects of a file; none if it has anything else. The caller must not change them. */
    List<Manifest> objects(Path file) {
        return objects.computeIfAbsent(file, _ -> {
            try {
                return Files.isRegularFile(file) ? ManifestReader.readFile(shown(file)) : List.of();
            } catch (UserError | IOException e) {
                return List.of();
            }
        });
    }

    /** Returns the object of a kind that the files define nearest to a path. */
    synchronized Optional<Manifest> find(String kind, Predicate<Manifest> wanted, Path near) {
        return byKind.computeIfAbsent(kind, this::ofKind).stream().filter(wanted)
                .min(Comparator.comparingInt(one -> near.relativize(fileOf(one.place())).getNameCount()));
    }

    private List<Manifest> ofKind(String kind) {
        Pattern declaration = Pattern.compile("kind[\"']?: *[\"']?" + Pattern.quote(kind) + "\\b");
        return searched.stream().flatMap(path -> files(path).stream())
                .filter(file -> FileTypes.hasManifestExtension(file) && declaration.matcher(text(file)).find())
                .flatMap(file -> objects(file).stream()).filter(one -> one.kind().equals(kind)).toList();
    }
}
