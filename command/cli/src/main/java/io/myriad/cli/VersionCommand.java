package io.myriad.cli;

import java.util.Objects;

import picocli.CommandLine.ParseResult;

/** {@code version}: prints the versions of Myriad and of the Kubernetes API. */
final class VersionCommand implements Action {
    /** The Kubernetes version whose API the servers implement. */
    private static final String KUBERNETES_VERSION = "v1.37";

    @Override
    public void run(ParseResult arguments, Session session) {
        session.terminal().out().println(text());
    }

    static String text() {
        return "myriad " + version() + " (Kubernetes " + KUBERNETES_VERSION + ")";
    }

    static String version() {
        return Objects.requireNonNullElse(Myriad.class.getPackage().getImplementationVersion(), "unknown");
    }
}
