package io.myriad.cli.whatif;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.ProgramFailure;
import io.myriad.importer.launch.ImportProcess;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.UserError;
import io.myriad.whatif.launch.WhatIfResponse;

/** Runs the program behind {@code what-if} and {@code check manifests}. */
final class Simulation {
    static final String DEFAULT_WAIT = "10m";

    private Simulation() {}

    /** Returns the time limit of each step. */
    static Duration limit(ParseResult arguments) {
        Duration wait = Arguments.waitLimit(arguments, DEFAULT_WAIT);
        if (!wait.isPositive()) {
            throw new UserError(Setting.WAIT.flag() + " must be positive");
        }
        return wait;
    }

    /**
     * Returns the answer to the request in the first of these directories.
     *
     * @param small whether the cluster is known to be small
     */
    static WhatIfResponse run(List<ClusterDirectory> directories, boolean small, Session session)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(session.java().get().ofWhatIf(session.terminal().interactive(), small));
        directories.forEach(directory -> command.add(directory.root().toString()));
        ImportProcess.run("the simulation", command, directories.getFirst());
        return WhatIfResponse.read(directories.getFirst());
    }

    /** Prints the report, and ends the command with the exit code of its verdict. */
    static void print(WhatIfResponse response, Session session) {
        session.progress().line("");
        session.terminal().out().print(response.output());
        if (response.exitCode() != 0) {
            throw new ProgramFailure(response.exitCode());
        }
    }
}
