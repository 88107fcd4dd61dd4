package io.myriad.cli;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.local.lifecycle.Session;

import static io.myriad.cli.CommandSpecs.command;

/** {@code version}: prints the versions of Myriad and of the Kubernetes API. */
final class VersionCommand implements Action {
    static CommandSpec spec() {
        return command(new VersionCommand(), "Print the version.");
    }

    @Override
    public void run(ParseResult arguments, Session session) {
        session.terminal().out().println(Version.text());
    }
}
