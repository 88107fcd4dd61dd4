package io.myriad.whatif.repository;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.throwaway.Chart;
import io.myriad.throwaway.Kustomization;

/** The files of a chart in a directory, by their roles. */
record ChartFiles(Tree tree, Path directory) {
    private static final String LOCAL = "file://";
    private static final String TEMPLATES = "templates";
    private static final Set<String> OWN = Set.of(Chart.DESCRIPTION, Chart.REQUIREMENTS, "Chart.lock",
            "requirements.lock", "values.yaml", "values.schema.json", ".helmignore", TEMPLATES, "crds", "charts");

    /** Returns the chart that a file belongs to. */
    static Optional<Path> owner(Path file) {
        return Stream.iterate(file.getParent(), Objects::nonNull, Path::getParent)
                .filter(one -> Files.isRegularFile(one.resolve(Chart.DESCRIPTION))).findFirst();
    }

    /** Whether a file of a chart is meant to yield objects, unlike its notes and its named templates. */
    static boolean isTemplate(Path chart, Path file) {
        String name = Tree.name(file);
        return (file.startsWith(chart.resolve(TEMPLATES)) && !name.startsWith("_") && !name.startsWith(".")
                && !name.equals("NOTES.txt") && (!name.endsWith(".tpl") || Tree.text(file).contains("apiVersion:")))
                || (file.startsWith(chart.resolve("crds")) && FileTypes.hasManifestExtension(file));
    }

    /** Returns the files that Helm reads, with those of local dependencies. */
    Set<Path> inputs() {
        return withDependencies().stream().flatMap(ChartFiles::ownInputs)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private Stream<Path> ownInputs() {
        String sources = Stream.concat(tree.files(directory.resolve(TEMPLATES)).stream(),
                Stream.of(directory.resolve("values.yaml"))).map(Tree::text).collect(Collectors.joining());
        // A library may read the files of the chart that uses it.
        boolean readsFiles = sources.contains(".Files") || !dependencies().isEmpty();
        return tree.files(directory).stream()
                .filter(file -> OWN.contains(top(file))
                        || (readsFiles && !isValues(file) && (sources.contains(top(file))
                                || !(Tree.name(file).endsWith(".md") || Tree.isHidden(directory, file)
                                        || FileTypes.isManifest(file)))));
    }

    private String top(Path file) {
        return directory.relativize(file).getName(0).toString();
    }

    private List<JsonNode> dependencies() {
        return Stream.of(Chart.DESCRIPTION, Chart.REQUIREMENTS)
                .flatMap(file -> Tree.document(directory.resolve(file)).path("dependencies").valueStream()).toList();
    }

    private Set<ChartFiles> withDependencies() {
        Set<ChartFiles> all = new LinkedHashSet<>();
        Deque<ChartFiles> open = new ArrayDeque<>(List.of(this));
        while (!open.isEmpty()) {
            ChartFiles chart = open.remove();
            if (all.add(chart)) {
                chart.dependencies().stream().map(one -> one.path("repository").stringValue(""))
                        .filter(url -> url.startsWith(LOCAL))
                        .flatMap(url -> Tree.resolve(chart.directory, url.substring(LOCAL.length())).stream())
                        .filter(Chart::isOne).forEach(path -> open.add(new ChartFiles(tree, path)));
            }
        }
        return all;
    }

    /** Returns the dependencies that Helm would download. If it builds one dependency of a chart, it builds all. */
    List<String> downloads() {
        return withDependencies().stream().filter(chart -> !chart.dependencies().stream().allMatch(chart::has))
                .flatMap(chart -> chart.dependencies().stream()).filter(ChartFiles::isRemote)
                .map(one -> one.path("name").stringValue("")).distinct().toList();
    }

    private static boolean isRemote(JsonNode dependency) {
        String repository = dependency.path("repository").stringValue("");
        return !repository.isEmpty() && !repository.startsWith(LOCAL);
    }

    /** Whether the directory charts has a dependency; an archive must have its version, unless that is a range. */
    private boolean has(JsonNode dependency) {
        String name = dependency.path("name").stringValue("");
        String version = dependency.path("version").asString("");
        Pattern entry = Pattern.compile(Pattern.quote(name) + "(/Chart\\.yaml|-"
                + (version.matches("v?\\d+\\.\\d+\\.\\d+\\S*") ? Pattern.quote(version) : "v?\\d[^/]*") + "\\.tgz)");
        // Git usually ignores the archives, but Helm uses them.
        Path charts = directory.resolve("charts");
        return !dependency.path("repository").stringValue("").startsWith(LOCAL)
                && new Tree(charts, List.of(), Set.of(), false).files(charts).stream()
                        .anyMatch(file -> entry.matcher(charts.relativize(file).toString()).matches());
    }

    /** Whether it only defines templates for other charts, with or without saying so. */
    boolean isLibrary() {
        return Tree.document(directory.resolve(Chart.DESCRIPTION)).path("type").stringValue("").equals("library")
                || (dependencies().isEmpty() && tree.files(directory).stream()
                        .noneMatch(file -> isTemplate(directory, file) || top(file).equals("charts")));
    }

    /** Returns its files of values, apart from the defaults. */
    List<Path> values() {
        return tree.files(directory).stream().filter(this::isValues).toList();
    }

    /** Whether chart-testing would try a file of values. */
    boolean isForTesting(Path file) {
        return Tree.parent(file).equals(directory.resolve("ci")) && Tree.name(file).endsWith("-values.yaml");
    }

    /** A file of values is named like one, or most of its keys are those of the defaults. */
    private boolean isValues(Path file) {
        if (OWN.contains(top(file)) || !Tree.name(file).matches(".*\\.ya?ml") || Tree.isHidden(directory, file)
                || Kustomization.isFile(file) || !owner(file).equals(Optional.of(directory))
                || FileTypes.isManifest(file)) {
            return false;
        }
        if (FileTypes.isNamedLikeValues(directory.relativize(file))) {
            return true;
        }
        Collection<String> keys = Tree.document(file).propertyNames();
        return 2 * keys.stream().filter(Tree.document(directory.resolve("values.yaml"))::has).count() > keys.size();
    }
}
