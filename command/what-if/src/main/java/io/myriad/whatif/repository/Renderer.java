package io.myriad.whatif.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.files.FileErrors;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Chart;
import io.myriad.throwaway.Helm;
import io.myriad.throwaway.Invocation;
import io.myriad.throwaway.Kustomization;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.ManifestReader;
import io.myriad.throwaway.Place;
import io.myriad.whatif.check.Code;
import io.myriad.whatif.input.Content;

/** Reads units with the user's kubectl and Helm. */
final class Renderer {
    private final Helm helm;
    private final KubernetesVersion version;
    private final boolean mayPull;
    private final Map<Recipe.Location, Chart> charts = new HashMap<>();

    /** @param mayPull whether charts may be downloaded */
    Renderer(Helm helm, KubernetesVersion version, boolean mayPull) {
        this.helm = helm;
        this.version = version;
        this.mayPull = mayPull;
    }

    /**
     * Reads a unit.
     *
     * @param guessed whether the object that installs it has a placeholder
     * @throws UserError if kubectl or Helm is not installed
     */
    Rendition render(Unit unit, Inputs inputs, boolean guessed) throws InterruptedException {
        Job job = new Job(unit, inputs, guessed);
        try {
            Optional<Rendition.Failure> obstacle = job.obstacle();
            return obstacle.isPresent() ? job.failed(obstacle.get()) : job.run();
        } catch (IOException e) {
            return job.failed(FileErrors.describe(e));
        } catch (UserError e) {
            if (Invocation.isNotInstalled(e)) {
                throw e;
            }
            return job.failed(String.valueOf(e.getMessage()));
        }
    }

    /** The reading of one unit. */
    private final class Job {
        private final Unit unit;
        private final Inputs inputs;
        private final Tree tree;
        private final Set<String> assumed = new TreeSet<>();
        private final Set<Place> guessedPlaces = new HashSet<>();
        private final boolean allGuessed;

        Job(Unit unit, Inputs inputs, boolean guessed) {
            this.unit = unit;
            this.inputs = inputs;
            this.tree = inputs.tree();
            Optional.ofNullable(unit.link()).ifPresent(link -> assumed.addAll(link.lookup().missing()));
            this.allGuessed = !assumed.isEmpty() || (guessed && unit.recipe() instanceof Recipe.Release);
        }

        /** Returns why the unit is not read at all. */
        Optional<Rendition.Failure> obstacle() {
            if (unit.recipe() instanceof Recipe.Opaque opaque) {
                return Optional.of(new Rendition.Failure(Code.NOT_FOLLOWED, opaque.reason(), false));
            }
            if (external().contains("helmCharts")) {
                return Optional.of(new Rendition.Failure(Code.NOT_RENDERED,
                        "its generator helmCharts is not run; check the output of 'kubectl kustomize --enable-helm'",
                        false));
            }
            return Optional.of(downloads()).filter(names -> !names.isEmpty() && !mayPull && !unit.named())
                    .map(names -> new Rendition.Failure(Code.NOT_PULLED,
                            "it needs " + String.join(", ", names) + " from a chart repository", false));
        }

        private List<String> downloads() {
            return !(unit.recipe() instanceof Recipe.Release release) ? List.of() : switch (release.chart()) {
                case Recipe.Remote(List<String> reference) -> List.of(reference.getLast());
                case Recipe.Local(Path path) ->
                    Files.isDirectory(path) ? new ChartFiles(tree, path).downloads() : List.of();
            };
        }

        private Set<String> external() {
            return Inputs.kustomizations(unit.recipe()).external();
        }

        Rendition failed(String cause) {
            return failed(new Rendition.Failure(Code.NOT_RENDERED, cause,
                    external().isEmpty() && downloads().isEmpty() && !allGuessed));
        }

        Rendition failed(Rendition.Failure failure) {
            return new Rendition(unit, inputs, null, List.of(), failure, Set.of(), _ -> false);
        }

        Rendition run() throws IOException, InterruptedException {
            return switch (unit.recipe()) {
                case Recipe.Paths paths -> plain(read(paths.paths()));
                case Recipe.Overlay overlay -> plain(build(overlay));
                case Recipe.Release release -> chart(release);
                case Recipe.Opaque opaque -> throw new IllegalStateException(opaque.reason());
            };
        }

        private Rendition plain(List<Manifest> objects) {
            Link link = unit.link();
            return rendered(new Content.Plain(objects, link != null && link.serverSide()), objects);
        }

        private Rendition rendered(Content content, List<Manifest> objects) {
            return new Rendition(unit, inputs, content, objects, null, assumed,
                    place -> allGuessed || guessedPlaces.contains(place));
        }

        private List<Manifest> read(List<Path> paths) throws IOException, InterruptedException {
            List<Manifest> objects = new ArrayList<>();
            for (Path path : paths) {
                objects.addAll(Files.isDirectory(path)
                        ? new Kustomization(tree.shown(path), helm.scratch()).build()
                        : ManifestReader.readFile(tree.shown(path)));
            }
            if (objects.isEmpty() && unit.named()) {
                throw new UserError(
                        unit.name() + " has no objects; name YAML or JSON files, a kustomization or a chart");
            }
            return objects;
        }

        private List<Manifest> build(Recipe.Overlay overlay) throws IOException, InterruptedException {
            if (overlay.resources().isEmpty() && overlay.components().isEmpty()) {
                return List.of();
            }
            List<Manifest> objects = new ArrayList<>();
            Substitution substitution = overlay.substitution();
            for (Manifest built : new Kustomization(tree.shown(overlay.directory()), helm.scratch())
                    .build(overlay.resources(), overlay.components(), overlay.fields())) {
                for (String field : List.of("labels", "annotations")) {
                    if (overlay.metadata().path(field) instanceof ObjectNode common) {
                        ObjectNode own = built.metadata().path(field) instanceof ObjectNode existing
                                ? existing
                                : built.metadata().putObject(field);
                        own.setAll(common);
                    }
                }
                Set<String> variables = new TreeSet<>();
                objects.add(substitution == null ? built : substitution.apply(built, variables));
                if (!variables.isEmpty()) {
                    guessedPlaces.add(built.place());
                    variables.forEach(name -> assumed.add("the variable " + name));
                }
            }
            return List.copyOf(objects);
        }

        private Rendition chart(Recipe.Release recipe) throws IOException, InterruptedException {
            Chart chart = open(recipe.chart());
            List<Path> files = new ArrayList<>(recipe.values());
            for (String document : recipe.documents()) {
                files.add(Files.writeString(Files.createTempFile(helm.scratch(), "values", ".yaml"), document));
            }
            // Helm splits the value of this flag at commas, unless it is quoted as in CSV.
            List<String> flags = Stream.concat(
                    files.stream()
                            .map(file -> "--values=\"" + file.toAbsolutePath().toString().replace("\"", "\"\"") + "\""),
                    recipe.flags().stream()).toList();
            if (recipe.use() == Recipe.Use.TEMPLATE) {
                return plain(template(chart, recipe, flags));
            }
            List<Manifest> objects = List.of();
            if (!(recipe.chart() instanceof Recipe.Local(Path path) && Files.isDirectory(path))
                    || !downloads().isEmpty() || inputs.of(recipe).stream().anyMatch(inputs::isInstallerTemplate)) {
                try {
                    objects = template(chart, recipe, flags);
                } catch (UserError e) {
                    // The chart may need a cluster for a lookup, so its installation decides.
                }
            }
            return rendered(new Content.Release(chart, flags), objects);
        }

        private List<Manifest> template(Chart chart, Recipe.Release recipe, List<String> flags)
                throws IOException, InterruptedException {
            return chart.render(helm, recipe.release().isEmpty() ? chart.name() : recipe.release(),
                    Stream.concat(
                            Stream.of("--namespace=" + unit.namespace(), "--kube-version=" + version.gitVersion()),
                            flags.stream()).toList());
        }

        private Chart open(Recipe.Location location) throws IOException, InterruptedException {
            if (charts.isEmpty()) {
                // Opening a chart may not need Helm, which would then be missed only after a cluster has started.
                helm.run("helm has no version", List.of("version", "--short"));
            }
            Chart chart = charts.get(location);
            if (chart == null) {
                chart = switch (location) {
                    case Recipe.Local(Path path) -> Chart.open(tree.shown(path), helm);
                    case Recipe.Remote(List<String> reference) -> Chart.pull(reference, helm);
                };
                charts.put(location, chart);
            }
            Link link = unit.link();
            return link != null && location instanceof Recipe.Remote
                    ? new Chart(Path.of(link.installer().file()), chart.built(), chart.name())
                    : chart;
        }
    }
}
