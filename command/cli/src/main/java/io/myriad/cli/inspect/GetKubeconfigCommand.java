package io.myriad.cli.inspect;

import java.io.IOException;
import java.nio.file.Files;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Pki;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.named;

/** {@code get kubeconfig}: prints the administrator's self-contained kubeconfig. */
public final class GetKubeconfigCommand implements Action {
    public static CommandSpec spec() {
        return named(command(new GetKubeconfigCommand(), "Print a cluster's kubeconfig."));
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException {
        ClusterState state = session.clusters().load(Arguments.clusterName(arguments, session));
        Cluster cluster = state.cluster();
        if (state.isCopy()) {
            throw new UserError("cluster '" + cluster.name() + "' is a copy of '" + state.origin()
                    + "' and has no kubeconfig of its own until it is started: myriad start --name " + cluster.name());
        }
        session.terminal().out().print(Files.readString(cluster.directory().pki().kubeconfig(Pki.Identity.ADMIN)));
    }
}
