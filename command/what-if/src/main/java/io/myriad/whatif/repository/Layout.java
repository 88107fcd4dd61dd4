package io.myriad.whatif.repository;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.importer.copy.Key;
import io.myriad.throwaway.Chart;
import io.myriad.throwaway.Kustomization;
import io.myriad.whatif.launch.ManifestCheckRequest;

/** Divides the paths of one revision into units: charts, kustomizations that are no bases, and other manifests. */
final class Layout {
    private final Revisions revisions;
    private final ManifestCheckRequest request;
    private final Inputs inputs;
    private final Tree tree;
    private final boolean isOld;

    Layout(Revisions revisions, Inputs inputs) {
        this.revisions = revisions;
        this.request = revisions.request();
        this.inputs = inputs;
        this.tree = inputs.tree();
        this.isOld = !tree.equals(revisions.tree());
    }

    /** Returns the units. Paths that are named together are applied together, unless they define the same object. */
    List<Unit> units(List<Path> paths) {
        List<Unit> all = new ArrayList<>();
        for (int index = 0; index < paths.size(); index++) {
            all.addAll(new Scope(index, paths.get(index)).units());
        }
        List<Unit> together = all.stream().filter(unit -> unit.named() && unit.recipe() instanceof Recipe.Paths)
                .toList();
        if (together.size() > 1 && conflicting(together, unit -> inputs.of(unit.recipe())).isEmpty()) {
            all.removeAll(together);
            all.addFirst(new Unit(together.getFirst().id(),
                    together.stream().map(Unit::name).collect(Collectors.joining(", ")), "",
                    new Recipe.Paths(together.stream().flatMap(unit -> ((Recipe.Paths) unit.recipe()).paths().stream())
                            .toList()),
                    request.namespace(), true, null));
        }
        return all;
    }

    /** Returns the parts that define an object which another part defines too. */
    private <T> Set<T> conflicting(Collection<T> parts, Function<T, Collection<Path>> files) {
        Map<Key, Set<T>> definers = new HashMap<>();
        parts.forEach(part -> files.apply(part).stream().filter(FileTypes::hasManifestExtension)
                .flatMap(file -> tree.objects(file).stream()).filter(object -> !object.name().isEmpty())
                .forEach(object -> definers
                        .computeIfAbsent(Rendition.key(object, request.namespace()), _ -> new HashSet<>()).add(part)));
        return definers.values().stream().filter(same -> same.size() > 1).flatMap(Set::stream)
                .collect(Collectors.toSet());
    }

    /** One path of the command line. */
    private final class Scope {
        private final int index;
        private final Path top;

        Scope(int index, Path top) {
            this.index = index;
            this.top = top;
        }

        List<Unit> units() {
            if (Chart.isOne(top) && (!Files.isDirectory(top) || hasValues() || revisions.oldTree().isEmpty())) {
                return ofChart(top);
            }
            if (!Files.isDirectory(top) || (Kustomization.file(top).isPresent() && revisions.oldTree().isEmpty())) {
                return Files.exists(top) || Revisions.isStandardInput(top)
                        ? List.of(unit(top, "", new Recipe.Paths(List.of(top))))
                        : List.of();
            }
            List<Unit> units = new ArrayList<>();
            List<Path> files = tree.files(top).stream().filter(file -> !Tree.isHidden(top, file)).toList();
            Set<Path> taken = new HashSet<>();
            // A chart comes before its subcharts.
            files.stream().filter(file -> file.endsWith(Chart.DESCRIPTION)).map(Tree::parent)
                    .sorted(Comparator.comparingInt(Path::getNameCount)).forEachOrdered(directory -> {
                        boolean isSubchart = Tree.parent(directory).endsWith("charts") && !directory.equals(top)
                                && Chart.isOne(Tree.parent(Tree.parent(directory)));
                        ChartFiles chart = new ChartFiles(tree, directory);
                        taken.addAll(chart.inputs());
                        if (directory.equals(top) || !(isSubchart || chart.isLibrary())) {
                            units.addAll(ofChart(directory));
                        }
                    });
            List<Path> kustomizations = files.stream()
                    .filter(file -> Kustomization.isFile(file) && !isInTemplates(file)).map(Tree::parent).distinct()
                    .toList();
            Set<Path> used = new HashSet<>();
            kustomizations.forEach(directory -> inputs.of(new Recipe.Paths(List.of(directory))).stream().skip(1)
                    .forEach(used::add));
            kustomizations.stream()
                    .filter(directory -> directory.equals(top)
                            ? !Chart.isOne(top)
                            : Kustomization.file(directory).filter(used::contains).isEmpty()
                                    && !KustomizationFiles.isComponent(directory))
                    .forEach(directory -> units.add(unit(directory, "", new Recipe.Paths(List.of(directory)))));
            units.addAll(group(top, loose(files, files.stream().filter(file -> !taken.contains(file)
                    && !used.contains(file) && kustomizations.stream().noneMatch(file::startsWith)))));
            return List.copyOf(units);
        }

        private static boolean isInTemplates(Path file) {
            return ChartFiles.owner(file).filter(chart -> file.startsWith(chart.resolve("templates"))).isPresent();
        }

        /** Returns the manifests among the candidates that no object of Flux or Argo CD installs, except their own. */
        private List<Path> loose(List<Path> files, Stream<Path> candidates) {
            Set<Path> installed = files.stream().flatMap(file -> inputs.links(file).stream()).map(Link::recipe)
                    .filter(recipe -> !(recipe instanceof Recipe.Opaque)).flatMap(recipe -> inputs.of(recipe).stream())
                    .collect(Collectors.toSet());
            return candidates.filter(FileTypes::hasManifestExtension)
                    .filter(file -> !installed.contains(file) || inputs.links(file).stream()
                            .anyMatch(link -> inputs.reach(link.recipe()).contains(file)))
                    .filter(FileTypes::isManifest)
                    // A file that was faulty before must not keep the others from being checked.
                    .filter(file -> !tree.objects(file).isEmpty() || (!isOld && revisions.isChanged(tree, file)))
                    .toList();
        }

        /** Keeps the files of a directory together, but separates its entries that are alternatives to each other. */
        private List<Unit> group(Path directory, List<Path> files) {
            Map<Path, List<Path>> entries = files.stream().collect(Collectors.groupingBy(
                    file -> directory.resolve(directory.relativize(file).getName(0)), TreeMap::new,
                    Collectors.toList()));
            Set<Path> alternatives = conflicting(entries.keySet(), entry -> entries.getOrDefault(entry, List.of()));
            List<Unit> units = new ArrayList<>();
            List<Path> rest = new ArrayList<>();
            entries.forEach((entry, below) -> {
                if (!alternatives.contains(entry) && conflicting(below, List::of).isEmpty()) {
                    rest.addAll(below);
                } else if (Files.isDirectory(entry)) {
                    units.addAll(group(entry, below));
                } else {
                    units.add(unit(entry, "", new Recipe.Paths(below)));
                }
            });
            if (!rest.isEmpty()) {
                units.addFirst(unit(directory, "", new Recipe.Paths(rest)));
            }
            return units;
        }

        private boolean hasValues() {
            return !request.values().isEmpty() || !request.set().isEmpty();
        }

        /** Returns a unit for each file of chart-testing or else for the defaults, and for each other changed file. */
        private List<Unit> ofChart(Path chart) {
            if (chart.equals(top) && hasValues()) {
                return List.of(unit(chart, "", release(chart, Recipe.Use.INSTALL,
                        request.values().stream().map(Path::of).map(Tree::real).map(this::ofThisRevision).toList(),
                        request.set().stream().map(value -> "--set=" + value).toList())));
            }
            ChartFiles files = new ChartFiles(tree, chart);
            List<Path> values = Files.isDirectory(chart) ? files.values() : List.of();
            List<Unit> units = new ArrayList<>();
            if (values.stream().noneMatch(files::isForTesting)) {
                units.add(unit(chart, "", release(chart, Recipe.Use.SAMPLE, List.of(), List.of())));
            }
            values.stream()
                    .filter(file -> files.isForTesting(file)
                            || (revisions.oldTree().isPresent() && revisions.isChanged(tree, file)))
                    .forEach(file -> units.add(unit(chart, chart.relativize(file).toString(),
                            release(chart, Recipe.Use.SAMPLE, List.of(file), List.of()))));
            return List.copyOf(units);
        }

        private Path ofThisRevision(Path file) {
            return revisions.toOld(file).filter(old -> isOld && Files.exists(old)).orElse(file);
        }

        private Recipe release(Path chart, Recipe.Use use, List<Path> values, List<String> flags) {
            return new Recipe.Release(new Recipe.Local(chart), use, chart.equals(top) ? request.release() : "", values,
                    List.of(), flags);
        }

        private Unit unit(Path path, String values, Recipe recipe) {
            return new Unit(
                    index + ":" + top.relativize(path) + (recipe instanceof Recipe.Release ? " with " + values : ""),
                    revisions.shown(tree.shown(path).toString()), values, recipe, request.namespace(), path.equals(top),
                    null);
        }
    }
}
