package io.myriad.check.input;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.myriad.check.launch.CheckRequest;
import io.myriad.files.TextFile;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Helm;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.ManifestReader;
import io.myriad.throwaway.SourceFile;

/**
 * The objects of a request, which names their files by URL.
 *
 * @param hooks the kinds and names of the hooks of charts that are left out
 */
public record ManifestFiles(List<Manifest> manifests, List<Manifest> samples, List<String> hooks) {
    public static ManifestFiles read(CheckRequest request, Helm helm) throws IOException, InterruptedException {
        CheckRequest.Release release = request.release();
        ManifestReader reader = new ManifestReader(helm, request.namespace(), request.version(), release.name(),
                valueFlags(release, helm.scratch()));
        List<String> hooks = new ArrayList<>();
        List<Manifest> manifests = read(request.manifests(), reader, hooks);
        if (!reader.hasReadChart() && !release.equals(CheckRequest.Release.DEFAULT)) {
            throw new UserError("--values, --set and --release apply to a chart, and the manifests have none;"
                    + " name the chart, or remove them");
        }
        return new ManifestFiles(manifests,
                read(request.samples(), new ManifestReader(helm, request.namespace(), request.version()), hooks),
                hooks);
    }

    /** Copies the files of values, since Helm cannot read one in a jar. */
    private static List<String> valueFlags(CheckRequest.Release release, Path scratch) throws IOException {
        List<String> flags = new ArrayList<>();
        for (SourceFile values : SourceFile.read(release.values())) {
            Path copy = Files.createDirectories(scratch)
                    .resolve(flags.size() + "-" + Path.of(values.name()).getFileName());
            TextFile.replace(copy, values.text());
            // Helm reads the flag as a line of CSV.
            flags.add("--values=\"" + copy.toString().replace("\"", "\"\"") + "\"");
        }
        release.set().forEach(value -> flags.add("--set=" + value));
        return flags;
    }

    private static List<Manifest> read(List<String> urls, ManifestReader reader, List<String> hooks)
            throws IOException, InterruptedException {
        List<Manifest> manifests = new ArrayList<>();
        for (String url : urls) {
            manifests.addAll(url.startsWith("file:")
                    ? reader.read(List.of(Path.of(URI.create(url))))
                    : Manifest.parse(SourceFile.read(List.of(url))));
        }
        manifests.stream().filter(HelmHooks::isTransient)
                .forEach(hook -> hooks.add((hook.kind() + " " + hook.name()).strip()));
        manifests.removeIf(HelmHooks::isTransient);
        return manifests.stream().map(Manifest::named).toList();
    }
}
