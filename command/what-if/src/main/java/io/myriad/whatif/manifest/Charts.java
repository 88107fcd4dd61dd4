package io.myriad.whatif.manifest;

import java.util.regex.Pattern;

import io.myriad.throwaway.Manifest;

/** What Helm does with the objects of a chart. */
public final class Charts {
    private static final Pattern CRDS = Pattern.compile("(^|/)crds/(?!(.*/)?templates/)");

    private Charts() {}

    /** Whether an object is in the directory {@code crds}, which Helm neither upgrades nor deletes. */
    public static boolean isInstalledOnce(Manifest manifest) {
        String file = manifest.place().template().isEmpty() ? manifest.file() : manifest.place().template();
        return CRDS.matcher(file).find() && !file.matches("(.*/)?templates/(.*/)?crds/.*");
    }

    /** Whether Helm runs a hook during an upgrade, or else during an installation. */
    public static boolean runs(Manifest hook, boolean upgrade) {
        return annotation(hook, "helm.sh/hook")
                .matches("(?s).*\\b(pre|post)-" + (upgrade ? "upgrade" : "install") + "\\b.*")
                || annotation(hook, "helm.sh/hook").isEmpty();
    }

    /** Whether Helm deletes an object when a revision lacks it. */
    public static boolean isDeletedWhenRemoved(Manifest manifest) {
        return annotation(manifest, "helm.sh/hook").isEmpty() && !isInstalledOnce(manifest)
                && !annotation(manifest, "helm.sh/resource-policy").equals("keep");
    }

    private static String annotation(Manifest manifest, String key) {
        return manifest.metadata().path("annotations").path(key).asString("");
    }
}
