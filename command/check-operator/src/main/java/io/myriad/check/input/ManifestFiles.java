package io.myriad.check.input;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.ManifestReader;
import io.myriad.throwaway.SourceFile;

/** Reads the manifests of a request, which names them by URL. */
public record ManifestFiles(ManifestReader reader) {
    public List<Manifest> read(List<String> urls) throws IOException, InterruptedException {
        List<Manifest> manifests = new ArrayList<>();
        for (String url : urls) {
            manifests.addAll(url.startsWith("file:")
                    ? reader.read(List.of(Path.of(URI.create(url)))).stream().map(Manifest::named).toList()
                    : Manifest.parse(SourceFile.read(List.of(url))));
        }
        return manifests;
    }
}
