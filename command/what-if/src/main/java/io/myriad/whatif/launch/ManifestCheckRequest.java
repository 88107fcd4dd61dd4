package io.myriad.whatif.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import tools.jackson.databind.json.JsonMapper;

import io.myriad.files.TextFile;
import io.myriad.local.cluster.ClusterDirectory;

/**
 * The flags of {@code check manifests}, as a file in the directory of the throwaway cluster. A flag that was not given
 * is empty.
 *
 * @param targets the arguments of an {@code ImportSource} for each {@code --cluster}
 * @param pullCharts whether charts may be downloaded for what is found below the paths
 * @param accept the file of accepted findings
 */
public record ManifestCheckRequest(List<String> paths, String since, List<String> old, String release, String namespace,
        List<String> values, List<String> set, boolean pullCharts, List<List<String>> targets, String kubernetesVersion,
        String accept,
        long waitMillis, Format format) {
    /** The formats of the report. */
    public enum Format {
        TEXT, JSON, JUNIT, SARIF, MARKDOWN
    }

    public static ManifestCheckRequest read(ClusterDirectory cluster) throws IOException {
        return JsonMapper.shared().readValue(Files.readAllBytes(file(cluster)), ManifestCheckRequest.class);
    }

    public void write(ClusterDirectory cluster) throws IOException {
        TextFile.replace(file(cluster), JsonMapper.shared().writeValueAsString(this));
    }

    private static Path file(ClusterDirectory cluster) {
        return cluster.root().resolve("request.json");
    }
}
