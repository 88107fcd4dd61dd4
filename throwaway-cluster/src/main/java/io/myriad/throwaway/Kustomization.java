package io.myriad.throwaway;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.api.tree.JsonNodes;
import io.myriad.files.TextFile;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Builds a kustomization with the user's kubectl, and finds the file that defines each object. */
public final class Kustomization {
    private static final List<String> FILES = List.of("kustomization.yaml", "kustomization.yml", "Kustomization");
    private static final String ORIGIN = "config.kubernetes.io/origin";

    private final Path project;
    private final Path scratch;
    private final Map<Path, List<Manifest>> sources = new HashMap<>();

    /** @param scratch a directory for temporary files */
    public Kustomization(Path project, Path scratch) {
        this.project = project;
        this.scratch = scratch;
    }

    /** Returns the file that makes a directory a kustomization. */
    public static Optional<Path> file(Path directory) {
        return FILES.stream().map(directory::resolve).filter(Files::isRegularFile).findFirst();
    }

    public static boolean isFile(Path file) {
        return FILES.contains(String.valueOf(file.getFileName()));
    }

    /** Builds the project as the base of another, which asks for the origin of each object. */
    public List<Manifest> build() throws IOException, InterruptedException {
        Path wrapper = wrap(List.of(project), List.of(), JsonNodes.FACTORY.objectNode());
        try (Invocation wrapped = start(wrapper)) {
            return parse(wrapped.succeeds() ? wrapped.output() : buildAlone(), wrapper);
        }
    }

    /**
     * Builds an overlay of files and kustomizations. As in Flux, they may use files outside their directories.
     *
     * @param fields the overlay's further fields
     */
    public List<Manifest> build(List<Path> resources, List<Path> components, ObjectNode fields)
            throws IOException, InterruptedException {
        Path wrapper = wrap(resources, components, fields);
        try (Invocation wrapped = start(wrapper, "--load-restrictor=LoadRestrictionsNone")) {
            return parse(wrapped.result("'kubectl kustomize " + project + "' failed"), wrapper);
        }
    }

    private Path wrap(List<Path> resources, List<Path> components, ObjectNode fields) throws IOException {
        Path wrapper = Files.createTempDirectory(Files.createDirectories(scratch), "kustomization").toRealPath();
        ObjectNode content = fields.deepCopy();
        for (Path resource : resources) {
            content.withArrayProperty("resources").add(wrapper.relativize(resource.toRealPath()).toString());
        }
        for (Path component : components) {
            content.withArrayProperty("components").add(wrapper.relativize(component.toRealPath()).toString());
        }
        content.putArray("buildMetadata").add("originAnnotations");
        TextFile.replace(wrapper.resolve(FILES.getFirst()), content.toString());
        return wrapper;
    }

    private List<Manifest> parse(String output, Path wrapper) throws IOException {
        List<Manifest> manifests = new ArrayList<>();
        for (Manifest built : Documents.parse("the output of " + project, output)) {
            manifests.add(new Manifest(takeOrigin(built, wrapper), built.object()));
        }
        return manifests;
    }

    /** A component cannot be a base, and an error should name only the user's files. */
    private String buildAlone() throws IOException, InterruptedException {
        try (Invocation alone = start(project.toAbsolutePath())) {
            return alone.result("'kubectl kustomize " + project + "' failed");
        }
    }

    private Invocation start(Path directory, String... flags) throws IOException {
        ProcessBuilder program = new ProcessBuilder("kubectl", "kustomize", directory.toString());
        program.command().addAll(List.of(flags));
        program.environment().put("KUBECONFIG", "/dev/null");
        return new Invocation(program, scratch, project + " is a kustomization");
    }

    /** Removes the annotation with an object's origin, and returns the place that it names. */
    private Place takeOrigin(Manifest built, Path wrapper) throws IOException {
        Place unknown = Place.of(file(project).orElse(project).normalize().toString());
        if (!(built.metadata().path("annotations") instanceof ObjectNode annotations) || !annotations.has(ORIGIN)) {
            return unknown;
        }
        JsonNode origin = YamlReader.read(annotations.remove(ORIGIN).asString("").getBytes(UTF_8));
        if (annotations.isEmpty()) {
            built.metadata().remove("annotations");
        }
        Path file = wrapper.resolve(origin.path("path").asString(origin.path("configuredIn").asString(""))).normalize();
        if (origin.has("repo") || !Files.isRegularFile(file)) {
            return unknown;
        }
        // Prefixes and suffixes may have been added to the name.
        int line = sources.computeIfAbsent(file, Kustomization::objectsOf).stream()
                .filter(source -> source.kind().equals(built.kind()) && built.name().contains(source.name()))
                .max(Comparator.comparingInt(source -> source.name().length())).map(source -> source.place().line())
                .orElse(0);
        return new Place(project.resolve(project.toRealPath().relativize(file)).normalize().toString(), line, "");
    }

    private static List<Manifest> objectsOf(Path file) {
        try {
            return Documents.parse(file.toString(), TextFile.read(file));
        } catch (IOException | UserError e) {
            return List.of(); // Its objects are generated, so they have no lines.
        }
    }
}
