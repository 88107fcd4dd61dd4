package io.myriad.whatif.input;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Chart;
import io.myriad.throwaway.Helm;
import io.myriad.throwaway.ManifestReader;
import io.myriad.whatif.launch.ManifestCheckRequest;

/** Reads the new and the old revision of a request. */
public final class Revisions {
    private final ManifestCheckRequest request;
    private final Helm helm;
    private final ManifestReader reader;
    private final List<Path> paths;
    private final List<Path> oldPaths = new ArrayList<>();
    private final @Nullable GitRevision git;

    /** Checks the paths, and extracts the revision of {@code --since}. */
    public Revisions(ManifestCheckRequest request, Helm helm, KubernetesVersion version)
            throws IOException, InterruptedException {
        this.request = request;
        this.helm = helm;
        this.reader = new ManifestReader(helm, request.namespace(), version);
        this.paths = request.paths().stream().map(Path::of).map(ManifestReader::entryPoint).toList();
        if (paths.size() > 1 && paths.stream().anyMatch(Chart::isOne)) {
            throw new UserError(
                    "a chart is checked alone; run the command once for each, and pass what it needs to --cluster");
        }
        if (!isChart() && !(request.release().isEmpty() && request.values().isEmpty() && request.set().isEmpty())) {
            throw new UserError(
                    "--release, --values and --set need a chart, but " + paths.getFirst() + " has no Chart.yaml");
        }
        request.old().forEach(path -> oldPaths.add(ManifestReader.entryPoint(Path.of(path))));
        this.git = request.since().isEmpty()
                ? null
                : GitRevision.extract(request.since(), paths.getFirst(), helm.scratch());
        if (git != null) {
            for (Path path : paths) {
                if (!path.toRealPath().startsWith(git.top())) {
                    throw new UserError("--since: " + path + " is not in the repository " + git.top() + "; use --old");
                }
                git.counterpart(path).ifPresent(oldPaths::add);
            }
        }
    }

    private boolean isChart() { return Chart.isOne(paths.getFirst()); }

    /** Returns the name of the old revision for the user. */
    public String oldName() {
        return request.since().isEmpty() ? String.join(", ", request.old()) : request.since();
    }

    /** Replaces the temporary directory of the old revision in a text by the revision's name. */
    public String shown(String text) {
        return git == null
                ? text
                : text.replace(git.files() + "/", request.since() + ":").replace(git.files().toString(),
                        request.since());
    }

    /**
     * Returns what is to be checked.
     *
     * @throws UserError if the new revision cannot be read
     */
    public List<Variant> variants() throws IOException, InterruptedException {
        if (isChart()) {
            return ofChart(Chart.open(paths.getFirst(), helm));
        }
        Content current = new Content.Plain(reader.read(paths));
        try {
            return List.of(new Variant("", current, hasOld() ? new Content.Plain(reader.read(oldPaths)) : null, ""));
        } catch (UserError | IOException e) {
            return List.of(new Variant("", current, null, String.valueOf(e.getMessage())));
        }
    }

    /** @throws UserError if an old revision was named, but has no such input */
    private boolean hasOld() {
        if (git != null && oldPaths.isEmpty()) {
            throw new UserError(request.since() + " does not have " + String.join(", ", request.paths()));
        }
        if (oldPaths.stream().anyMatch(path -> Chart.isOne(path) != isChart()) || (isChart() && oldPaths.size() > 1)) {
            throw new UserError("only one of the revisions is a chart");
        }
        return !oldPaths.isEmpty();
    }

    private List<Variant> ofChart(Chart chart) throws IOException, InterruptedException {
        Chart old = null;
        String obstacle = "";
        try {
            old = hasOld() ? Chart.open(oldPaths.getFirst(), helm) : null;
        } catch (UserError e) {
            obstacle = String.valueOf(e.getMessage());
        }
        List<Path> files = request.values().isEmpty() && request.set().isEmpty() ? testValues(chart.path()) : List.of();
        if (files.isEmpty()) {
            List<Path> given = request.values().stream().map(Path::of).toList();
            List<Path> earlier = new ArrayList<>();
            for (Path file : given) {
                earlier.add(counterpart(file).orElse(file));
            }
            return List
                    .of(new Variant("", release(chart, given), old == null ? null : release(old, earlier), obstacle));
        }
        List<Variant> variants = new ArrayList<>();
        for (Path file : files) {
            String name = chart.path().relativize(file).toString();
            Optional<Path> earlier = old == null ? Optional.empty() : counterpart(file);
            // A new file may need the new chart.
            variants.add(new Variant(name, release(chart, List.of(file)),
                    old == null || earlier.isEmpty() ? null : release(old, List.of(earlier.get())),
                    old != null && earlier.isEmpty() ? "it does not have " + name : obstacle));
        }
        return variants;
    }

    /** Returns the files of values that chart-testing would try. */
    private static List<Path> testValues(Path chart) throws IOException {
        if (!Files.isDirectory(chart.resolve("ci"))) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(chart.resolve("ci"))) {
            return files.filter(file -> file.toString().endsWith("-values.yaml")).sorted().toList();
        }
    }

    /** Returns a file of values as the old revision has it. */
    private Optional<Path> counterpart(Path file) throws IOException {
        if (git != null) {
            return git.counterpart(file);
        }
        Path chart = paths.getFirst().toRealPath();
        return Optional.of(file.toRealPath()).filter(real -> real.startsWith(chart) && !oldPaths.isEmpty())
                .map(real -> oldPaths.getFirst().resolve(chart.relativize(real))).filter(Files::exists);
    }

    private Content release(Chart chart, List<Path> files) {
        // Helm splits the value of this flag at commas, unless it is quoted as in CSV.
        return new Content.Release(chart, Stream.concat(
                files.stream()
                        .map(file -> "--values=\"" + file.toAbsolutePath().toString().replace("\"", "\"\"") + "\""),
                request.set().stream().map(value -> "--set=" + value)).toList());
    }
}
