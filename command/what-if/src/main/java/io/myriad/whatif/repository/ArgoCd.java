package io.myriad.whatif.repository;

import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.throwaway.Chart;
import io.myriad.throwaway.Kustomization;
import io.myriad.throwaway.Manifest;

/** Reads what an Application of Argo CD installs. */
record ArgoCd(Manifest object, Lookup lookup) {
    private static final Set<String> HELM_FIELDS = Set.of("releaseName", "valueFiles", "values", "valuesObject",
            "parameters", "ignoreMissingValueFiles", "version", "passCredentials", "skipCrds", "skipTests",
            "skipSchemaValidation");
    private static final List<String> KUSTOMIZE_FIELDS = List.of("namePrefix", "nameSuffix", "namespace", "patches",
            "commonLabels", "commonAnnotations", "replicas");
    private static final Set<String> FURTHER_KUSTOMIZE_FIELDS = Set.of("images", "components", "version",
            "forceCommonLabels", "forceCommonAnnotations");
    private static final Pattern IMAGE = Pattern.compile("(?:([^=]+)=)?([^@]+?)(?::([^:/@]+))?(?:@(.+))?");
    private static final Pattern REFERENCE = Pattern.compile("\\$([^/]+)(/.*)");

    private JsonNode spec() {
        return object.object().path("spec");
    }

    private List<JsonNode> all() {
        return spec().path("sources").isEmpty()
                ? List.of(spec().path("source"))
                : spec().path("sources").valueStream().toList();
    }

    /** The directories that a generator selects are found and checked as any others. */
    Link set() {
        return Link.opaque(object, "its generators are not run", List.of(), lookup);
    }

    /** Returns a link for each source, apart from those that only provide files of values. */
    List<Link> sources() {
        List<JsonNode> sources = all();
        boolean serverSide = spec().path("syncPolicy").path("syncOptions").valueStream()
                .anyMatch(option -> Set.of("ServerSideApply=true", "Replace=true").contains(option.stringValue("")));
        return IntStream.range(0, sources.size())
                .filter(index -> !sources.get(index).has("ref") || sources.get(index).has("path"))
                .mapToObj(index -> new Link(object,
                        Link.name(object) + (index == 0 ? "" : " (source " + (index + 1) + ")"),
                        recipe(sources.get(index)),
                        Optional.of(spec().path("destination").path("namespace").stringValue(""))
                                .filter(name -> !name.isEmpty()).orElse("default"),
                        Stream.of("repoURL", "targetRevision")
                                .map(field -> sources.get(index).path(field).asString(""))
                                .collect(Collectors.joining(" ")),
                        serverSide, lookup))
                .toList();
    }

    private Recipe recipe(JsonNode source) {
        String url = source.path("repoURL").stringValue("");
        if (source.has("chart") && !source.has("plugin")) {
            return chart(source,
                    Recipe.Remote.of(url.contains("://") ? url : "oci://" + url, source.path("chart").asString(""),
                            source.path("targetRevision").asString("")),
                    List.of());
        }
        String path = source.path("path").stringValue("");
        Optional<Path> found = lookup.directory(path).filter(_ -> lookup.isThisRepository(url));
        if (source.has("plugin")) {
            return opaque(source, "its plugin is not run", found.stream().toList());
        }
        if (found.isEmpty()) {
            return opaque(source, "its path " + path + " of " + url + " is not in this repository", List.of());
        }
        Path directory = found.get();
        if (lookup.tree().files(directory).stream().anyMatch(
                file -> Tree.parent(file).equals(directory) && Tree.name(file).startsWith(".argocd-source"))) {
            return opaque(source, "the overrides in .argocd-source files are not read", List.of(directory));
        }
        if (Chart.isOne(directory)) {
            return chart(source, new Recipe.Local(directory), List.of(directory));
        }
        return Kustomization.file(directory).isPresent() ? overlay(source, directory) : files(source, directory);
    }

    private Recipe opaque(JsonNode source, String reason, List<Path> paths) {
        return new Recipe.Opaque(reason, source.toString(), paths);
    }

    /** @param directory that of a local chart; empty for another */
    private Recipe chart(JsonNode source, Recipe.Location chart, List<Path> directory) {
        JsonNode helm = source.path("helm");
        List<Path> files = new ArrayList<>();
        List<String> unsupported = new ArrayList<>(
                helm.propertyNames().stream().filter(field -> !HELM_FIELDS.contains(field)).toList());
        for (JsonNode entry : helm.path("valueFiles")) {
            String name = entry.stringValue("");
            valuesFile(name, directory).ifPresentOrElse(files::add, () -> {
                // A chart of a chart repository always has its defaults.
                if (!name.equals("values.yaml")) {
                    unsupported.add("valueFiles entry " + name);
                }
            });
        }
        if (!unsupported.isEmpty()) {
            return opaque(source, "its Helm setting " + unsupported.getFirst() + " is not supported",
                    Stream.concat(directory.stream(), files.stream()).toList());
        }
        files.removeIf(file -> helm.path("ignoreMissingValueFiles").asBoolean(false) && !Files.exists(file));
        List<String> flags = new ArrayList<>();
        helm.path("parameters")
                .forEach(parameter -> flags
                        .add((parameter.path("forceString").asBoolean(false) ? "--set-string=" : "--set=")
                                + parameter.path("name").asString("") + "="
                                + escape(parameter.path("value").asString(""))));
        if (helm.path("skipCrds").asBoolean(false)) {
            flags.add("--include-crds=false");
        }
        if (helm.path("skipSchemaValidation").asBoolean(false)) {
            flags.add("--skip-schema-validation");
        }
        return new Recipe.Release(chart, Recipe.Use.TEMPLATE, helm.path("releaseName").stringValue(object.name()),
                files, List.of(helm.path("valuesObject").isObject()
                        ? helm.path("valuesObject").toString()
                        : helm.path("values").stringValue("")),
                flags);
    }

    /** Helm splits a value at commas, which Argo CD allows only for a list in braces. */
    private static String escape(String value) {
        return value.startsWith("{") && value.endsWith("}") ? value : value.replaceAll("(?<!\\\\),", "\\\\,");
    }

    private Optional<Path> valuesFile(String name, List<Path> directory) {
        Matcher reference = REFERENCE.matcher(name);
        if (reference.matches()) {
            return all().stream()
                    .filter(source -> source.path("ref").stringValue("").equals(reference.group(1))
                            && lookup.isThisRepository(source.path("repoURL").stringValue("")))
                    .findFirst().flatMap(_ -> lookup.path(lookup.tree().root(), reference.group(2)));
        }
        return directory.stream().filter(_ -> !name.contains("://") && !name.contains("*")).findFirst()
                .flatMap(chart -> lookup.path(chart, name));
    }

    private Recipe overlay(JsonNode source, Path directory) {
        JsonNode settings = source.path("kustomize");
        Optional<String> unsupported = settings.propertyNames().stream()
                .filter(field -> !KUSTOMIZE_FIELDS.contains(field) && !FURTHER_KUSTOMIZE_FIELDS.contains(field))
                .findFirst();
        if (unsupported.isPresent()) {
            return opaque(source, "its Kustomize setting " + unsupported.get() + " is not supported",
                    List.of(directory));
        }
        ObjectNode fields = JsonNodes.FACTORY.objectNode();
        KUSTOMIZE_FIELDS.stream().filter(settings::has).forEach(field -> fields.set(field, settings.path(field)));
        settings.path("images").valueStream().map(image -> IMAGE.matcher(image.stringValue("")))
                .filter(Matcher::matches)
                .forEach(image -> fields.withArrayProperty("images").addObject()
                        .put("name", Objects.requireNonNullElse(image.group(1), image.group(2)))
                        .put("newName", image.group(2)).put("newTag", image.group(3)).put("digest", image.group(4)));
        return new Recipe.Overlay(directory, List.of(directory),
                settings.path("components").valueStream()
                        .flatMap(entry -> lookup.path(directory, entry.stringValue("")).stream()).toList(),
                fields, JsonNodes.FACTORY.missingNode(), null);
    }

    private Recipe files(JsonNode source, Path directory) {
        JsonNode settings = source.path("directory");
        try {
            Predicate<Path> included = glob(settings.path("include").stringValue(""), true);
            Predicate<Path> excluded = glob(settings.path("exclude").stringValue(""), false);
            List<Path> files = lookup.tree().files(directory).stream()
                    .filter(file -> settings.path("recurse").asBoolean(false) || Tree.parent(file).equals(directory))
                    .filter(file -> included.and(excluded.negate()).test(directory.relativize(file))).toList();
            return files.stream().anyMatch(file -> Tree.name(file).endsWith(".jsonnet"))
                    ? opaque(source, "its Jsonnet is not run", List.of(directory))
                    : new Recipe.Paths(files.stream()
                            .filter(file -> FileTypes.hasManifestExtension(file) && FileTypes.isManifest(file))
                            .toList());
        } catch (PatternSyntaxException e) {
            return opaque(source, "its pattern " + e.getPattern() + " is invalid", List.of(directory));
        }
    }

    /** In Argo CD's patterns, a wildcard matches slashes too. */
    private static Predicate<Path> glob(String pattern, boolean ifEmpty) {
        return pattern.isEmpty()
                ? _ -> ifEmpty
                : FileSystems.getDefault().getPathMatcher("glob:" + pattern.replaceAll("\\*+", "**"))::matches;
    }
}
