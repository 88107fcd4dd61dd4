package io.myriad.whatif.repository;

import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** How the objects of a unit are made from files. */
sealed interface Recipe {
    /** Files and kustomizations, as kubectl reads them. */
    record Paths(List<Path> paths) implements Recipe {}

    /**
     * A kustomization that Flux or Argo CD puts on top of a directory.
     *
     * @param fields its fields, apart from resources and components
     * @param metadata the labels and annotations for all objects
     * @param substitution null if variables are left as they are
     */
    record Overlay(Path directory, List<Path> resources, List<Path> components, ObjectNode fields, JsonNode metadata,
            @Nullable Substitution substitution) implements Recipe {}

    /**
     * A chart with values.
     *
     * @param release empty for the chart's name
     * @param values files, of which later ones take precedence
     * @param documents further values as YAML, which take precedence over the files
     * @param flags further flags of Helm
     */
    record Release(Location chart, Use use, String release, List<Path> values, List<String> documents,
            List<String> flags) implements Recipe {}

    /** Who deploys a chart. */
    enum Use {
        /** Helm, with the chart's own files of values. They may disable templates that the real values enable. */
        SAMPLE,
        /** Helm, with the real values. */
        INSTALL,
        /** Argo CD, which only renders it with Helm. */
        TEMPLATE
    }

    /** Where a chart is. */
    sealed interface Location {}

    /** A directory or an archive. */
    record Local(Path path) implements Location {}

    /** A chart of a chart repository, with the arguments of {@code helm pull}. */
    record Remote(List<String> reference) implements Location {
        /** @param version empty for the latest */
        static Remote of(String repository, String chart, String version) {
            return new Remote(repository.startsWith("oci://")
                    ? List.of("--version=" + version, "--",
                            repository.replaceFirst("/$", "") + (chart.isEmpty() ? "" : "/" + chart))
                    : List.of("--version=" + version, "--repo=" + repository, "--", chart));
        }
    }

    /**
     * What is not followed.
     *
     * @param settings what decides the objects, so that a change is noticed
     * @param paths the files and directories of the repository that are among the inputs
     */
    record Opaque(String reason, String settings, List<Path> paths) implements Recipe {}
}
