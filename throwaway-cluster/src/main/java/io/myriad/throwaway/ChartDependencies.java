package io.myriad.throwaway;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.api.tree.JsonNodes;
import io.myriad.files.FileErrors;
import io.myriad.files.TextFile;

/** Builds the dependencies of a chart in a temporary copy, without changing the user's list of repositories. */
final class ChartDependencies {
    private static final String LOCAL = "file://";
    /** A row of {@code helm dependency list} for a dependency that has to be built. A local one may have changed. */
    private static final Pattern OUTDATED = Pattern
            .compile("(?m)\\t(missing|wrong version|too many matches|file://[^\\t]*\\tok) *$");

    private final Helm helm;
    private final Path root;
    private final Set<Path> copied = new HashSet<>();

    ChartDependencies(Helm helm) throws IOException {
        this.helm = helm;
        this.root = Files.createTempDirectory(Files.createDirectories(helm.scratch()), "chart").toAbsolutePath();
    }

    /** Returns the chart itself if it has its dependencies, and otherwise a copy that has them. */
    Path provide(Path chart) throws IOException, InterruptedException {
        return isComplete(chart) ? chart : copy(chart);
    }

    private boolean isComplete(Path chart) throws IOException, InterruptedException {
        return !OUTDATED.matcher(
                helm.run(chart + " is not a valid chart", List.of("dependency", "list", chart.toString()))).find();
    }

    /** The copy has the chart's absolute path below the root, so that relative paths lead to the copies of others. */
    private Path copy(Path chart) throws IOException, InterruptedException {
        Path copy = root.resolve(chart.toString().substring(1));
        if (!copied.add(chart)) {
            return copy;
        }
        copyFiles(chart, copy);
        if (isComplete(chart)) {
            return copy;
        }
        List<String> repositories = repositories(chart);
        for (String repository : repositories) {
            Path local = repository.startsWith(LOCAL) ? chart.resolve(repository.substring(LOCAL.length())) : chart;
            if (Files.isDirectory(local)) {
                copy(local.normalize());
            }
        }
        helm.run("the dependencies of " + chart + " cannot be built", List.of("dependency", "build", copy.toString(),
                "--repository-config", configuration(repositories).toString()));
        return copy;
    }

    private static List<String> repositories(Path chart) throws IOException {
        Path requirements = chart.resolve(Chart.REQUIREMENTS);
        return Chart
                .description(chart,
                        TextFile.read(Files.exists(requirements) ? requirements : chart.resolve(Chart.DESCRIPTION)))
                .path("dependencies").findValuesAsString("repository");
    }

    static void copyFiles(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = to.resolve(from.relativize(file));
                if (!from.relativize(file).startsWith(".git") && !Files.exists(target)) {
                    Files.createDirectories(Objects.requireNonNull(target.getParent()));
                    Files.copy(file, target);
                }
            }
        } catch (UncheckedIOException e) {
            throw new IOException(FileErrors.describe(Objects.requireNonNull(e.getCause())), e);
        }
    }

    /** Writes a list of only these repositories, with the credentials of those that the user has added. */
    private Path configuration(List<String> repositories) throws IOException, InterruptedException {
        Path own = Path.of(helm.run("helm has no settings", List.of("env", "HELM_REPOSITORY_CONFIG")).strip());
        List<JsonNode> known = Files.isRegularFile(own)
                ? YamlReader.readAll(TextFile.readUtf8(own)).stream()
                        .flatMap(file -> file.path("repositories").valueStream()).toList()
                : List.of();
        ArrayNode needed = JsonNodes.FACTORY.arrayNode();
        repositories.stream().map(ChartDependencies::withoutSlash).distinct().forEach(repository -> known.stream()
                .filter(entry -> withoutSlash(entry.path("url").asString("")).equals(repository)
                        || repository.matches("(@|alias:)" + Pattern.quote(entry.path("name").asString(""))))
                .findFirst().ifPresentOrElse(needed::add, () -> {
                    if (repository.matches("(?!file:|oci:)\\w+://.*")) {
                        needed.addObject().put("name", "dependency-" + needed.size()).put("url", repository);
                    }
                }));
        Path file = root.resolve("repositories.yaml");
        TextFile.replace(file, JsonNodes.FACTORY.objectNode().set("repositories", needed).toString());
        return file;
    }

    private static String withoutSlash(String url) {
        return url.replaceFirst("/$", "");
    }
}
