package io.myriad.cli.assets;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.local.cluster.BootstrapObjects;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.Ports;
import io.myriad.local.lifecycle.Session;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.positional;

/**
 * {@code prepare-test DIR}, used only by the exported {@code kube-apiserver}: writes the files that controllers and
 * simulated nodes need in addition to a test's flags ({@code pki}, {@code objects.jsonl} and {@code storage.jsonl}),
 * and prints a free port for the kubelet API.
 */
public final class PrepareTestCommand implements Action {
    public static CommandSpec spec() {
        return command(new PrepareTestCommand(), "Write the files for the controllers and nodes of a test.")
                .addPositional(positional("DIR", "the output directory"));
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException {
        Path directory = Path.of(Arguments.argument(arguments));
        // The generated kubeconfig files are unused, since the test's API server has another CA.
        new Pki(directory.resolve("pki"))
                .ensureServices(new Pki.Request(List.of(), List.of(), "https://localhost", "test"), session.clock());
        BootstrapObjects.writeKubeletAccess(directory.resolve("objects.jsonl"));
        BootstrapObjects.writeStorage(directory.resolve("storage.jsonl"));
        session.terminal().out().println(Ports.free(1, session.random()).getFirst());
    }
}
