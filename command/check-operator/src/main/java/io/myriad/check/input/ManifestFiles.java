package io.myriad.check.input;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.myriad.terminal.UserError;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.SourceFile;

/** Reads the manifests that the user names: files, directories with their subdirectories, and Kustomize projects. */
public final class ManifestFiles {
    private static final List<String> KUSTOMIZATIONS = List.of("kustomization.yaml", "kustomization.yml",
            "Kustomization");
    private static final Duration KUSTOMIZE_LIMIT = Duration.ofMinutes(2);
    private static final int MAX_DEPTH = 8;

    private final Path scratch;

    /** @param scratch a directory for the output of Kustomize */
    public ManifestFiles(Path scratch) {
        this.scratch = scratch;
    }

    public List<Manifest> read(List<String> urls) throws IOException, InterruptedException {
        List<Manifest> manifests = new ArrayList<>();
        for (String url : urls) {
            boolean directory = url.startsWith("file:") && Files.isDirectory(Path.of(URI.create(url)));
            manifests.addAll(Manifest
                    .parse(directory ? readDirectory(Path.of(URI.create(url))) : SourceFile.read(List.of(url))));
        }
        return manifests;
    }

    private List<SourceFile> readDirectory(Path directory) throws IOException, InterruptedException {
        // Kubebuilder's config/ has its entry point in config/default.
        for (Path project : List.of(directory, directory.resolve("default"))) {
            if (KUSTOMIZATIONS.stream().map(project::resolve).anyMatch(Files::isRegularFile)) {
                return List.of(kustomize(project));
            }
        }
        try (Stream<Path> files = Files.walk(directory.toRealPath(), MAX_DEPTH)) {
            List<String> urls = files.filter(file -> Files.isRegularFile(file) && SourceFile.isManifest(file)).sorted()
                    .map(file -> file.toUri().toString()).toList();
            // Without files, reading the directory reports that it has none.
            return SourceFile.read(urls.isEmpty() ? List.of(directory.toUri().toString()) : urls);
        }
    }

    private SourceFile kustomize(Path project) throws IOException, InterruptedException {
        Path output = scratch.resolve("kustomize.yaml");
        Path errors = scratch.resolve("kustomize.log");
        Process process;
        try {
            process = new ProcessBuilder("kubectl", "kustomize", project.toString()).redirectOutput(output.toFile())
                    .redirectError(errors.toFile()).start();
        } catch (IOException e) {
            throw new UserError(project + " is a Kustomize project, but kubectl is not on the PATH; install it, or name"
                    + " a file with the output of 'kustomize build'", e);
        }
        try {
            if (!process.waitFor(KUSTOMIZE_LIMIT) || process.exitValue() != 0) {
                throw new UserError(
                        "'kubectl kustomize " + project + "' failed or timed out: " + Files.readString(errors).strip());
            }
            return new SourceFile(project.toString(), Files.readString(output));
        } finally {
            process.destroyForcibly();
        }
    }
}
