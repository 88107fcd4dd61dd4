package io.myriad.whatif.repository;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.throwaway.Kustomization;

/** The files that a kustomization names, directly or through its bases and components. */
final class KustomizationFiles {
    private static final List<String> LISTS = List.of("resources", "bases", "components", "crds", "configurations",
            "transformers", "generators", "validators", "patchesStrategicMerge");
    private static final List<String> WITH_PATH = List.of("patches", "patchesJson6902", "replacements");
    private static final List<String> GENERATORS = List.of("configMapGenerator", "secretGenerator");
    private static final List<String> PLUGINS = List.of("helmCharts", "helmChartInflationGenerator", "generators");
    private static final Pattern REMOTE = Pattern.compile("\\w+://|git@|(github|gitlab)\\.com/");

    private final Set<Path> directories = new LinkedHashSet<>();
    private final Set<Path> files = new LinkedHashSet<>();
    private final Set<String> external = new LinkedHashSet<>();

    /** @param resources files, and directories of kustomizations */
    KustomizationFiles(List<Path> resources) {
        Deque<Path> open = new ArrayDeque<>(resources);
        while (!open.isEmpty()) {
            Path path = open.remove();
            Optional<Path> file = Kustomization.file(path);
            files.add(file.orElse(path));
            if (file.isPresent() && directories.add(Tree.real(path))) {
                entries(Tree.document(file.get())).forEach(entry -> {
                    if (REMOTE.matcher(entry).lookingAt()) {
                        external.add(entry);
                    } else {
                        Tree.resolve(path, entry).ifPresent(open::add);
                    }
                });
            }
        }
    }

    private Stream<String> entries(JsonNode content) {
        PLUGINS.stream().filter(field -> !content.path(field).isEmpty()).forEach(external::add);
        Function<List<String>, Stream<JsonNode>> items = fields -> fields.stream()
                .flatMap(field -> content.path(field).valueStream());
        Stream<String> paths = Stream.of(items.apply(LISTS), items.apply(WITH_PATH).map(item -> item.path("path")),
                Stream.of(content.path("openapi").path("path")),
                items.apply(GENERATORS)
                        .flatMap(generator -> Stream.concat(generator.path("envs").valueStream(),
                                Stream.of(generator.path("env")))),
                content.path("helmCharts").valueStream()
                        .flatMap(chart -> Stream.concat(chart.path("additionalValuesFiles").valueStream(),
                                Stream.of(chart.path("valuesFile")))))
                .flatMap(nodes -> nodes).map(node -> node.stringValue(""));
        return Stream.concat(paths, generatorFiles(items.apply(GENERATORS)));
    }

    /** An entry is a path, or KEY=PATH. */
    private static Stream<String> generatorFiles(Stream<JsonNode> generators) {
        return generators.flatMap(generator -> generator.path("files").valueStream())
                .map(entry -> entry.stringValue("").replaceFirst("^[^=]*=", ""));
    }

    static boolean isComponent(Path directory) {
        return Kustomization.file(directory).map(Tree::document)
                .filter(content -> content.path("kind").stringValue("").equals("Component")).isPresent();
    }

    Set<Path> files() {
        return files;
    }

    /** Returns the remote bases, and the fields that need a plugin. */
    Set<String> external() {
        return external;
    }

    /** Returns the files beside the kustomizations. The configuration of a transformer may name any of them. */
    Stream<Path> neighbors(Tree tree) {
        return directories.stream().flatMap(directory -> tree.files(directory).stream()
                .filter(file -> Stream.iterate(Tree.parent(file), one -> !one.equals(directory), Tree::parent)
                        .noneMatch(one -> Kustomization.file(one).isPresent())));
    }
}
