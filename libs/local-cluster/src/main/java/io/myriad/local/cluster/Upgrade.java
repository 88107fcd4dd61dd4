package io.myriad.local.cluster;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.terminal.UserError;

/** The rule for opening a cluster's data with another version of Kubernetes. */
public final class Upgrade {
    private Upgrade() {}

    /**
     * Requires that a version is the data's own or the next one, as Kubernetes' version skew policy does.
     *
     * @param data what has the data, such as {@code cluster 'ha'}
     */
    public static void require(String data, KubernetesVersion from, KubernetesVersion to) {
        if (to.minor() < from.minor()) {
            throw new UserError(data + " has Kubernetes " + from + ", and cannot be downgraded to " + to
                    + ", which lacks some of its fields and kinds; copy a running cluster with 'myriad create cluster --from' instead");
        }
        if (to.minor() > from.minor() + 1) {
            throw new UserError(data + " has Kubernetes " + from
                    + ", and can be upgraded by only one minor version at a time; upgrade it to 1."
                    + (from.minor() + 1) + " first");
        }
    }
}
