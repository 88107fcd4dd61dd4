package io.myriad.check.input;

import java.util.List;

import io.myriad.throwaway.Manifest;

/** Tells a chart's hooks from the objects of an installed release. */
final class HelmHooks {
    private HelmHooks() {}

    /** Whether an object is a hook that an installation does not create, deletes again, or runs to completion. */
    static boolean isTransient(Manifest manifest) {
        String events = annotation(manifest, "helm.sh/hook");
        return !events.isEmpty() && !manifest.kind().equals(Manifest.DEFINITION)
                && (!events.contains("-install") || List.of("Job", "Pod").contains(manifest.kind())
                        || annotation(manifest, "helm.sh/hook-delete-policy").contains("hook-succeeded"));
    }

    private static String annotation(Manifest manifest, String key) {
        return manifest.metadata().path("annotations").path(key).stringValue("");
    }
}
