package io.myriad.cli.command;

import java.util.Objects;

import io.myriad.api.version.KubernetesVersion;

/** The version of this command. */
public final class Version {

    private Version() {}

    /** Returns a line with the versions of Myriad and of the Kubernetes API. */
    public static String text() {
        return "myriad " + number() + " (Kubernetes v" + KubernetesVersion.LATEST + ")";
    }

    public static String number() {
        return Objects.requireNonNullElse(Version.class.getPackage().getImplementationVersion(), "unknown");
    }
}
