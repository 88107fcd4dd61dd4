package io.myriad.cli.help;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Action;
import io.myriad.cli.command.Version;
import io.myriad.local.lifecycle.Session;

import static io.myriad.cli.command.CommandSpecs.command;

/** {@code version}: prints the versions of Myriad and of the Kubernetes API. */
public final class VersionCommand implements Action {
    public static CommandSpec spec() {
        return command(new VersionCommand(), "Print the version.");
    }

    @Override
    public void run(ParseResult arguments, Session session) {
        session.terminal().out().println(Version.text());
    }
}
