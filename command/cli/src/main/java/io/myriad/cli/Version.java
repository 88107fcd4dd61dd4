package io.myriad.cli;

import java.util.Objects;

/** The version of this command. */
final class Version {
    /** The Kubernetes version whose API the servers implement. */
    private static final String KUBERNETES = "v1.37";

    private Version() {}

    /** Returns a line with the versions of Myriad and of the Kubernetes API. */
    static String text() {
        return "myriad " + number() + " (Kubernetes " + KUBERNETES + ")";
    }

    static String number() {
        return Objects.requireNonNullElse(Version.class.getPackage().getImplementationVersion(), "unknown");
    }
}
