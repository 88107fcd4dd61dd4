package io.myriad.throwaway;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.files.TextFile;
import io.myriad.terminal.UserError;

/** Reads the manifests that a user names: files, directories, the standard input, kustomizations and charts. */
public final class ManifestReader {
    /** The path of the standard input. */
    public static final String STANDARD_INPUT = "-";

    private static final Pattern MANIFEST = Pattern.compile(".*\\.(ya?ml|jsonl?)");

    /** The bases that Kubebuilder generates beside the overlay default. */
    private static final Pattern SIBLING_BASE = Pattern.compile("\\.\\./(manager|rbac|crd)\\b");

    private final Helm helm;
    private final String release;
    private final List<String> chartFlags;
    /** The project that has defined each object. */
    private final Map<List<String>, Path> projects = new HashMap<>();
    private boolean hasReadChart;

    /**
     * Creates a reader whose charts get their default values, and a release that is named like the chart.
     *
     * @param namespace the namespace of releases
     * @param version the version of Kubernetes for which charts are rendered
     */
    public ManifestReader(Helm helm, String namespace, KubernetesVersion version) {
        this(helm, namespace, version, "", List.of());
    }

    /**
     * Creates a reader whose charts get other values.
     *
     * @param release the name of releases, or empty for that of the chart
     * @param valueFlags flags of Helm that set values
     */
    public ManifestReader(Helm helm, String namespace, KubernetesVersion version, String release,
            List<String> valueFlags) {
        this.helm = helm;
        this.release = release;
        this.chartFlags = Stream.concat(Stream.of("--namespace=" + namespace, "--kube-version=" + version.gitVersion()),
                valueFlags.stream()).toList();
    }

    public boolean hasReadChart() {
        return hasReadChart;
    }

    /**
     * Returns the objects in the order of their files.
     *
     * @throws UserError if a path has none, or is invalid
     */
    public List<Manifest> read(List<Path> paths) throws IOException, InterruptedException {
        List<Manifest> all = new ArrayList<>();
        for (Path path : paths) {
            projects.clear();
            List<Manifest> found = path.toString().equals(STANDARD_INPUT)
                    ? readFile(path)
                    : read(entryPoint(path), List.of());
            if (found.isEmpty()) {
                throw new UserError(path + " has no objects; name YAML or JSON files, a kustomization or a chart");
            }
            all.addAll(found);
        }
        return all;
    }

    /**
     * Returns the objects of one file, or of the standard input.
     *
     * @throws UserError with the line, if it has anything else
     */
    public static List<Manifest> readFile(Path file) throws IOException {
        return file.toString().equals(STANDARD_INPUT)
                ? Documents.parse("standard input", TextFile.read(Path.of("/dev/stdin")))
                : Documents.parse(file.normalize().toString(), TextFile.read(file));
    }

    /** Returns the directory of a chart or kustomization that is named by its main file; any other path as it is. */
    public static Path project(Path path) {
        return Files.isRegularFile(path) && (Kustomization.isFile(path) || path.endsWith(Chart.DESCRIPTION))
                ? Objects.requireNonNullElse(path.getParent(), Path.of("."))
                : path;
    }

    /** Kubebuilder's config is deployed from its subdirectory default. Elsewhere, that may be one namespace of many. */
    static Path entryPoint(Path path) throws IOException {
        Optional<Path> overlay = Kustomization.file(path.resolve("default"));
        return overlay.isPresent() && Kustomization.file(path).isEmpty()
                && (Files.isRegularFile(path.resolve("../PROJECT"))
                        || SIBLING_BASE.matcher(TextFile.read(overlay.get())).find())
                                ? path.resolve("default")
                                : project(path);
    }

    private List<Manifest> read(Path path, List<Path> ancestors) throws IOException, InterruptedException {
        if (Chart.isOne(path)) {
            Chart chart = Chart.open(path, helm);
            hasReadChart = true;
            return ofProject(path, chart.render(helm, release.isEmpty() ? chart.name() : release, chartFlags));
        }
        if (!Files.isDirectory(path)) {
            return ofProject(Objects.requireNonNullElse(path.getParent(), Path.of(".")), readFile(path));
        }
        if (Kustomization.file(path).isPresent()) {
            return ofProject(path, new Kustomization(path, helm.scratch()).build());
        }
        Path real = path.toRealPath();
        if (ancestors.contains(real)) {
            throw new UserError(path + " contains itself; remove the link that leads back");
        }
        List<Manifest> all = new ArrayList<>();
        try (Stream<Path> entries = Files.list(path)) {
            for (Path entry : entries.filter(ManifestReader::isInput).sorted().toList()) {
                all.addAll(read(entry, Stream.concat(ancestors.stream(), Stream.of(real)).toList()));
            }
        }
        return all;
    }

    /** Hidden files and directories belong to tools, as workflows do. */
    private static boolean isInput(Path entry) {
        String name = String.valueOf(entry.getFileName());
        return !name.startsWith(".") && (Files.isDirectory(entry) || MANIFEST.matcher(name).matches());
    }

    /** A base and its overlays, or the directories of two environments, are alternatives and must not be mixed. */
    private List<Manifest> ofProject(Path project, List<Manifest> manifests) {
        for (Manifest manifest : manifests) {
            Path first = projects.putIfAbsent(
                    List.of(manifest.type().group(), manifest.kind(), manifest.namespace(), manifest.name()), project);
            if (first != null && !first.equals(project) && !manifest.name().isEmpty()) {
                throw new UserError(
                        first + " and " + project + " both define " + manifest.kind() + " " + manifest.name()
                                + "; name one of them");
            }
        }
        return manifests;
    }
}
