package io.myriad.importer.copy;

import java.util.Set;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

/** Recognizes the hooks of Helm and Argo CD. */
public final class Hooks {
    private static final Set<String> DEPLOYMENT_EVENTS = Set.of("pre-install", "post-install", "pre-upgrade",
            "post-upgrade", "crd-install", "PreSync", "Sync", "PostSync");

    private Hooks() {}

    /** Whether an object is a hook's Job or pod, which is created anew for each run and is meant to end. */
    public static boolean isProgram(JsonNode object) {
        return Set.of(Key.JOB, Key.POD).contains(Key.of(object).kind()) && !events(object).isEmpty();
    }

    /** Whether an object is a hook for tests, rollbacks or deletions only, and so is no part of a deployment. */
    public static boolean isSkipped(JsonNode object) {
        String events = events(object);
        return !events.isEmpty()
                && Stream.of(events.split(",")).map(String::strip).noneMatch(DEPLOYMENT_EVENTS::contains);
    }

    /** Whether an object is a hook of any kind. */
    public static boolean isOne(JsonNode object) {
        return !events(object).isEmpty();
    }

    private static String events(JsonNode object) {
        JsonNode annotations = object.path("metadata").path("annotations");
        return annotations.path("argocd.argoproj.io/hook")
                .stringValue(annotations.path("helm.sh/hook").stringValue(""));
    }
}
