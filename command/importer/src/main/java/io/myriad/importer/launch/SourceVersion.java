package io.myriad.importer.launch;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.files.ControlCharacters;

/**
 * The version of Kubernetes that a source runs.
 *
 * @param gitVersion such as {@code v1.31.4-eks-2d5f260}; empty if it is unknown
 * @param ofNodes whether it is that of the newest kubelet, because the source does not have the API server's
 */
public record SourceVersion(String gitVersion, boolean ofNodes) {
    public static final SourceVersion UNKNOWN = new SourceVersion("", false);

    /** Returns the supported version that is nearest to this one, or the latest if this one is unknown. */
    public KubernetesVersion nearest() {
        return KubernetesVersion.nearest(gitVersion).orElse(KubernetesVersion.LATEST);
    }

    /** Returns a sentence with the versions of a copy and of its source. */
    public String describeCopy(KubernetesVersion copy) {
        String source = gitVersion.isEmpty()
                ? "the version of its source is unknown"
                : (ofNodes ? "the newest node of its source runs " : "its source runs ")
                        + ControlCharacters.escape(gitVersion);
        return "The copy runs Kubernetes " + copy + "; " + source + ".";
    }
}
