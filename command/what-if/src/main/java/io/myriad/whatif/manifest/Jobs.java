package io.myriad.whatif.manifest;

import java.util.List;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.importer.copy.Key;

/** Recognizes the Jobs that a deployment creates anew, so that their immutable fields may change. */
public final class Jobs {
    /** The annotation or label with which Flux replaces an object that it cannot update. */
    public static final String FLUX_FORCE = "kustomize.toolkit.fluxcd.io/force";

    private Jobs() {}

    /** Whether a manifest is such a Job, given the object of the last deployment or an empty one. */
    public static boolean isRecreated(JsonNode manifest, JsonNode previous) {
        JsonNode metadata = manifest.path("metadata");
        List<String> options = Stream
                .of(metadata.path("annotations").path("argocd.argoproj.io/sync-options").stringValue("").split(",", -1))
                .map(String::strip).toList();
        return Key.of(manifest).kind().equals(Key.JOB)
                && (previous.path("spec").path("ttlSecondsAfterFinished").asInt(-1) == 0
                        || options.containsAll(List.of("Force=true", "Replace=true"))
                        || Stream.of("annotations", "labels").anyMatch(
                                field -> metadata.path(field).path(FLUX_FORCE).stringValue("")
                                        .equalsIgnoreCase("enabled")));
    }
}
