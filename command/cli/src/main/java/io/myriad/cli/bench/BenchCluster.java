package io.myriad.cli.bench;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.myriad.cli.command.CommandRunner;
import io.myriad.cli.command.Undo;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.Terminal;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The Myriad cluster of a comparison, with a home directory and a kubeconfig of its own. */
final class BenchCluster {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final CommandRunner myriad;
    private final Session session;

    BenchCluster(CommandRunner myriad, Path directory, Session parent) {
        this.myriad = myriad;
        PrintStream silent = new PrintStream(output, true, UTF_8);
        session = parent.isolatedIn(directory, new Terminal(silent, silent, false, false));
    }

    /** Creates the cluster with these flags of {@code create cluster}, and returns its kubeconfig. */
    Path create(List<String> flags, Undo undo) {
        undo.add(() -> myriad.run(session, "delete", "cluster", "--all"));
        run("start", Stream.concat(Stream.of("create", "cluster"), flags.stream()).toArray(String[]::new));
        return session.kubeconfig(Optional.empty());
    }

    /** Deletes the cluster before the command ends. */
    void delete() {
        run("stop", "delete", "cluster", "--all");
    }

    Clusters clusters() {
        return session.clusters();
    }

    private void run(String purpose, String... arguments) {
        output.reset();
        if (myriad.run(session, arguments) != 0) {
            throw new UserError("Myriad did not " + purpose + ":\n" + output.toString(UTF_8));
        }
    }
}
