package io.myriad.whatif.repository;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.throwaway.Chart;
import io.myriad.throwaway.Manifest;

/** Finds the files on which the units of one revision depend, without running any program. */
final class Inputs {
    private final Tree tree;
    private final List<String> remotes;
    private final Map<Recipe, Set<Path>> byRecipe = new HashMap<>();
    private final Map<Recipe, Set<Path>> watched = new HashMap<>();
    private final Map<Path, List<Link>> links = new HashMap<>();
    private final Map<Path, Boolean> installerTemplates = new HashMap<>();

    Inputs(Tree tree, List<String> remotes) {
        this.tree = tree;
        this.remotes = remotes;
    }

    Tree tree() {
        return tree;
    }

    /** Returns the files that a recipe reads. */
    Set<Path> of(Recipe recipe) {
        return byRecipe.computeIfAbsent(recipe, _ -> (switch (recipe) {
            case Recipe.Paths paths -> kustomizations(paths).files().stream();
            case Recipe.Overlay overlay -> kustomizations(overlay).files().stream();
            case Recipe.Release release -> Stream.concat(release.values().stream(),
                    release.chart() instanceof Recipe.Local(Path path) ? ofChart(path) : Stream.empty());
            case Recipe.Opaque opaque -> opaque.paths().stream()
                    .flatMap(
                            path -> Stream
                                    .of(tree.files(path).stream().filter(file -> !Tree.name(file).endsWith(".md")),
                                            Chart.isOne(path) ? ofChart(path) : Stream.<Path>empty(),
                                            new KustomizationFiles(List.of(path)).files().stream())
                                    .flatMap(files -> files));
        }).collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    private Stream<Path> ofChart(Path path) {
        return Files.isDirectory(path) ? new ChartFiles(tree, path).inputs().stream() : Stream.of(path);
    }

    static KustomizationFiles kustomizations(Recipe recipe) {
        return new KustomizationFiles(switch (recipe) {
            case Recipe.Paths paths -> paths.paths();
            case Recipe.Overlay overlay ->
                Stream.concat(overlay.resources().stream(), overlay.components().stream()).toList();
            default -> List.of();
        });
    }

    /** Returns the files that may affect a recipe, or anything that its objects install. */
    Set<Path> reach(Recipe recipe) {
        Set<Path> all = new HashSet<>();
        Deque<Path> open = new ArrayDeque<>(watched(recipe));
        while (!open.isEmpty()) {
            Path file = open.remove();
            if (all.add(file)) {
                links(file).forEach(link -> {
                    open.addAll(watched(link.recipe()));
                    link.lookup().found().forEach(source -> open.add(Tree.fileOf(source.place())));
                });
            }
        }
        return all;
    }

    private Set<Path> watched(Recipe recipe) {
        return watched.computeIfAbsent(recipe, _ -> Stream
                .concat(of(recipe).stream(), kustomizations(recipe).neighbors(tree)).collect(Collectors.toSet()));
    }

    /** Returns what the objects of a file would install if nothing patched them. */
    List<Link> links(Path file) {
        return links.computeIfAbsent(file, _ -> FileTypes.hasManifestExtension(file) && Link.occursIn(Tree.text(file))
                ? linksOf(tree.objects(file), tree.objects(file))
                : List.of());
    }

    /** @param context the objects in which references are looked up first */
    List<Link> linksOf(List<Manifest> objects, List<Manifest> context) {
        return objects.stream().flatMap(object -> Link.allOf(object, () -> new Lookup(tree, remotes, context)).stream())
                .toList();
    }

    /** Whether a file is a template that may yield objects of Flux or Argo CD, whose paths only Helm can tell. */
    boolean isInstallerTemplate(Path file) {
        return installerTemplates.computeIfAbsent(file,
                _ -> file.toString().contains("/templates/") && Link.occursIn(Tree.text(file)));
    }
}
