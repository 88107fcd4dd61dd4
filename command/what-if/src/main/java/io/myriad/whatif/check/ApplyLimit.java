package io.myriad.whatif.check;

import java.util.Set;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.throwaway.Manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Finds the objects that client-side apply cannot write, since it copies each into an annotation. */
public final class ApplyLimit {
    /** The API server's limit for all annotations of an object. */
    private static final int ANNOTATION_BYTES_MAX = 256 * 1024;

    private ApplyLimit() {}

    /** Returns a warning for each such object that a deployment has created or changed. */
    public static Stream<Finding> findings(Deployment deployment) {
        Set<String> changed = deployment.changed();
        return deployment.manifests().stream()
                .filter(manifest -> changed.contains(Subjects.name(manifest)) && !isExempt(manifest)
                        && bytes(manifest.object())
                                + bytes(manifest.metadata().path("annotations")) > ANNOTATION_BYTES_MAX)
                .map(manifest -> new Finding(Finding.Severity.WARNING, Code.TOO_LARGE, Subjects.name(manifest),
                        manifest.place(),
                        "its last-applied annotation would exceed " + ANNOTATION_BYTES_MAX + " bytes"));
    }

    private static boolean isExempt(Manifest manifest) {
        String options = manifest.metadata().path("annotations").path("argocd.argoproj.io/sync-options")
                .stringValue("");
        return options.contains("ServerSideApply=true") || options.contains("Replace=true");
    }

    private static int bytes(JsonNode node) {
        return node.toString().getBytes(UTF_8).length;
    }
}
