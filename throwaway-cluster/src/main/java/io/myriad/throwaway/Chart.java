package io.myriad.throwaway;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.files.TextFile;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * A chart with all its dependencies.
 *
 * @param path the directory or archive as the user has named it
 * @param built the chart to give to Helm; a temporary copy if dependencies had to be built
 */
public record Chart(Path path, Path built, String name) {
    public static final String DESCRIPTION = "Chart.yaml";
    /** The file with the dependencies of a chart of apiVersion v1. */
    public static final String REQUIREMENTS = "requirements.yaml";

    /** Whether a path is the directory or the archive of a chart. */
    public static boolean isOne(Path path) {
        return Files.isDirectory(path)
                ? Files.isRegularFile(path.resolve(DESCRIPTION))
                : Files.isRegularFile(path) && path.toString().endsWith(".tgz");
    }

    /**
     * Downloads a chart into Helm's scratch directory.
     *
     * @param reference the arguments of {@code helm pull}
     */
    public static Chart pull(List<String> reference, Helm helm)
            throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(Files.createDirectories(helm.scratch()), "pulled");
        helm.run("Helm cannot pull " + reference.getLast(),
                Stream.concat(Stream.of("pull", "--destination=" + directory), reference.stream()).toList());
        try (Stream<Path> archives = Files.list(directory)) {
            return open(archives.filter(Chart::isOne).findFirst()
                    .orElseThrow(() -> new UserError(reference.getLast() + " is not a chart")), helm);
        }
    }

    /** Opens a chart. Its own directory is only read. */
    public static Chart open(Path path, Helm helm) throws IOException, InterruptedException {
        // Helm takes a relative path such as charts/shop for the chart of a repository if it does not exist.
        Path real = path.toRealPath();
        JsonNode fields = description(real, Files.isDirectory(real)
                ? TextFile.read(real.resolve(DESCRIPTION))
                : helm.run(path + " is not a valid chart", List.of("show", "chart", real.toString())));
        boolean depends = Files.isDirectory(real)
                && (!fields.path("dependencies").isEmpty() || Files.exists(real.resolve(REQUIREMENTS)));
        return new Chart(path, depends ? new ChartDependencies(helm).provide(real) : real,
                fields.path("name").asString(""));
    }

    /** Returns a chart in a directory as a temporary copy, whose {@link #built} files may be changed. */
    public Chart copy(Helm helm) throws IOException {
        Path copy = Files.createTempDirectory(Files.createDirectories(helm.scratch()), "copy");
        ChartDependencies.copyFiles(built, copy);
        return new Chart(path, copy, name);
    }

    /** Parses a description of a chart or of its dependencies. */
    static JsonNode description(Path chart, String text) {
        try {
            return YamlReader.read(text.getBytes(UTF_8), null).object();
        } catch (StatusException e) {
            throw new UserError(chart + " is not a valid chart: " + e.status().message(), e);
        }
    }

    /**
     * Returns the objects of an installation without a cluster, and without its tests.
     *
     * @param flags further flags of {@code helm template}
     */
    public List<Manifest> render(Helm helm, String release, List<String> flags)
            throws IOException, InterruptedException {
        return parse(helm.run("Helm cannot render " + path,
                Stream.of(List.of("template", "--include-crds", "--skip-tests"), flags,
                        List.of("--", release, built.toString())).flatMap(List::stream).toList()));
    }

    /** Returns the objects that Helm has rendered from this chart, each with its template as its place. */
    public List<Manifest> parse(String rendered) {
        List<Manifest> manifests = new ArrayList<>();
        Place place = Place.of(path.toString());
        for (Manifest manifest : Documents.parseRendered("the rendered chart " + path, rendered)) {
            // Helm names a file of the directory crds only before its first document.
            String template = manifest.place().template();
            if (!template.isEmpty()) {
                place = Files.isDirectory(path)
                        ? Place.of(path.resolve(template.substring(template.indexOf('/') + 1)).normalize().toString())
                        : new Place(path.toString(), 0, template);
            }
            manifests.add(new Manifest(place, manifest.object()));
        }
        return manifests;
    }
}
