package io.myriad.cli.command;

import java.util.Objects;

/** The version of this command. */
public final class Version {
    /** The Kubernetes version whose API the servers implement. */
    private static final String KUBERNETES = "v1.37";

    private Version() {}

    /** Returns a line with the versions of Myriad and of the Kubernetes API. */
    public static String text() {
        return "myriad " + number() + " (Kubernetes " + KUBERNETES + ")";
    }

    public static String number() {
        return Objects.requireNonNullElse(Version.class.getPackage().getImplementationVersion(), "unknown");
    }
}
