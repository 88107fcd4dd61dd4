package io.myriad.whatif.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.files.FileErrors;
import io.myriad.importer.copy.Key;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Chart;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.ManifestReader;
import io.myriad.throwaway.Place;
import io.myriad.whatif.launch.ManifestCheckRequest;
import io.myriad.whatif.manifest.Definitions;

/** The files of the new and the old revision of a request, and how they differ. */
public final class Revisions {
    private final ManifestCheckRequest request;
    private final List<Path> paths;
    private final List<Path> oldPaths;
    private final Tree tree;
    private final @Nullable Tree oldTree;
    private final @Nullable GitRevision git;
    /** The paths of the new revision that have a counterpart in the old one, with all that is below them. */
    private final Map<Path, Path> counterparts = new LinkedHashMap<>();
    private final Map<Path, Boolean> changed = new HashMap<>();

    /**
     * A file that differs. One of its paths may not exist.
     *
     * @param old null if nothing in the old revision corresponds to it
     */
    record Change(Path path, @Nullable Path old) {}

    /** Checks the paths, and extracts the revision of {@code --since}. */
    public Revisions(ManifestCheckRequest request, Path scratch) throws IOException, InterruptedException {
        this.request = request;
        this.paths = absolute(request.paths());
        this.git = request.since().isEmpty()
                ? null
                : GitRevision.extract(request.since(), Path.of(request.paths().getFirst()), scratch);
        boolean relative = !Path.of(request.paths().getFirst()).isAbsolute();
        if (git != null) {
            counterparts.put(git.top(), git.files());
            this.tree = new Tree(git.top(), List.of(git.top()), git.ignored(), relative);
            this.oldTree = new Tree(git.files(), List.of(git.files()), Set.of(), false);
            this.oldPaths = paths.stream().map(this::inRevision).toList();
        } else {
            this.oldPaths = absolute(request.old());
            IntStream.range(0, oldPaths.size() == paths.size() ? paths.size() : 0)
                    .forEach(index -> counterparts.put(paths.get(index), oldPaths.get(index)));
            Path directory = directory(paths.getFirst());
            // Both sides of --old may be in one repository, whose root would lead both to the same files.
            this.tree = new Tree(Stream.iterate(directory, Objects::nonNull, Path::getParent)
                    .filter(one -> oldPaths.isEmpty() && Files.exists(one.resolve(".git"))).findFirst()
                    .orElse(directory), paths, Set.of(), relative);
            this.oldTree = oldPaths.isEmpty()
                    ? null
                    : new Tree(directory(oldPaths.getFirst()), oldPaths, Set.of(),
                            !Path.of(request.old().getFirst()).isAbsolute());
        }
        if (!(request.release().isEmpty() && request.values().isEmpty() && request.set().isEmpty())
                && Stream.concat(paths.stream(), oldPaths.stream()).noneMatch(Chart::isOne)) {
            throw new UserError("--release, --values and --set need a chart, but " + request.paths().getFirst()
                    + " has no Chart.yaml");
        }
    }

    private static List<Path> absolute(List<String> paths) {
        return paths.stream().map(Path::of)
                .map(path -> isStandardInput(path) ? path : Tree.real(ManifestReader.project(path))).toList();
    }

    static boolean isStandardInput(Path path) {
        return path.toString().equals(ManifestReader.STANDARD_INPUT);
    }

    private static Path directory(Path path) {
        return Files.isDirectory(path) ? path : Tree.parent(path.toAbsolutePath());
    }

    private Path inRevision(Path path) {
        Path old = toOld(path).orElseThrow(() -> new UserError(
                "--since: " + tree.shown(path) + " is not in the repository " + tree.root() + "; use --old"));
        if (!Files.exists(path) && !Files.exists(old)) {
            throw new UserError(
                    "'" + tree.shown(path) + "' does not exist, and " + request.since() + " does not have it");
        }
        return old;
    }

    ManifestCheckRequest request() {
        return request;
    }

    Tree tree() {
        return tree;
    }

    Optional<Tree> oldTree() {
        return Optional.ofNullable(oldTree);
    }

    List<Path> paths() {
        return paths;
    }

    List<Path> oldPaths() {
        return oldPaths;
    }

    List<String> remotes() {
        return git == null ? List.of() : git.remotes();
    }

    Optional<Path> toOld(Path path) {
        return counterparts.entrySet().stream().filter(pair -> path.startsWith(pair.getKey())).findFirst()
                .map(pair -> pair.getValue().resolve(pair.getKey().relativize(path)));
    }

    Optional<Path> toNew(Path path) {
        return counterparts.entrySet().stream().filter(pair -> path.startsWith(pair.getValue())).findFirst()
                .map(pair -> pair.getKey().resolve(pair.getValue().relativize(path)));
    }

    /** Whether a file of either revision differs from its counterpart, or has none. */
    boolean isChanged(Tree side, Path file) {
        return changed.computeIfAbsent(file,
                _ -> (side.equals(tree) ? toOld(file) : toNew(file)).map(other -> differ(file, other)).orElse(true));
    }

    private static boolean differ(Path one, Path other) {
        try {
            if (Files.isRegularFile(one) && Files.isRegularFile(other)) {
                return Files.mismatch(one, other) >= 0;
            }
            // A pipe can be read only once.
            return Stream.of(one, other)
                    .anyMatch(path -> isStandardInput(path) || (Files.exists(path) && !Files.isDirectory(path)));
        } catch (IOException e) {
            throw new UserError(FileErrors.describe(e), e);
        }
    }

    /** Returns the files below the paths that differ. Without an old revision, these are all that are not hidden. */
    List<Change> changes() {
        Stream<Path> present = paths.stream().filter(Path::isAbsolute).flatMap(path -> tree.files(path).stream()
                .filter(file -> oldTree != null || !Tree.isHidden(path, file)));
        Stream<Path> former = oldTree().stream()
                .flatMap(old -> oldPaths.stream().filter(Path::isAbsolute).flatMap(path -> old.files(path).stream()))
                .flatMap(file -> toNew(file).stream());
        return Stream.concat(present, former).distinct().sorted().filter(file -> isChanged(tree, file))
                .map(file -> new Change(file, toOld(file).orElse(null))).toList();
    }

    /** Returns the Git submodules below the paths that differ from the old revision. */
    List<Path> changedSubmodules() {
        return git == null
                ? List.of()
                : git.changedSubmodules().stream().filter(module -> paths.stream().anyMatch(module::startsWith))
                        .toList();
    }

    /** Returns the topmost paths of the old revision that the change has deleted elsewhere in the repository. */
    List<Path> deletedElsewhere() {
        Predicate<Path> isDeleted = path -> toNew(path).filter(one -> !Files.exists(one)).isPresent();
        return oldTree().stream().filter(_ -> git != null).flatMap(old -> old.files(old.root()).stream())
                .filter(file -> oldPaths.stream().noneMatch(file::startsWith) && isDeleted.test(file))
                .map(file -> Stream.iterate(file, isDeleted, Tree::parent).toList().getLast()).distinct()
                .filter(path -> Files.isDirectory(path) || FileTypes.isManifest(path)).toList();
    }

    /** Returns the name of the old revision for the user. */
    public String oldName() {
        return request.since().isEmpty() ? String.join(", ", request.old()) : request.since();
    }

    /** Replaces the temporary directory of the old revision in a text by the revision's name. */
    public String shown(String text) {
        return git == null
                ? text
                : text.replace(git.files() + "/", request.since() + ":").replace(git.files().toString(),
                        request.since());
    }

    /** Returns the definition of a kind, in the form of {@link Key#kind}, that the files have nearest to a place. */
    public Optional<Manifest> definition(String kind, Place near) {
        return tree.find(Manifest.DEFINITION, one -> Definitions.isOne(one) && Definitions.kind(one).equals(kind),
                Tree.fileOf(near)).map(Manifest::copy);
    }

    /** Returns the first changed line of the document at a place, or of its file if the place has no line. */
    Optional<Place> changedLine(Place place) {
        Path file = Tree.fileOf(place);
        List<String> before = toOld(file).map(Tree::text).orElse("").lines().toList();
        List<String> after = Tree.text(file).lines().toList();
        // With its predecessor, a line also differs if it was copied, or follows a deletion.
        Set<List<String>> known = IntStream.range(0, before.size())
                .mapToObj(index -> before.subList(Math.max(0, index - 1), index + 1)).collect(Collectors.toSet());
        int first = Math.max(0, place.line() - 1);
        return IntStream.range(first, after.size())
                .takeWhile(index -> place.line() == 0 || index == first || !after.get(index).startsWith("---"))
                .filter(index -> !known.contains(after.subList(Math.max(0, index - 1), index + 1)))
                .mapToObj(index -> new Place(place.file(), index + 1, "")).findFirst();
    }
}
