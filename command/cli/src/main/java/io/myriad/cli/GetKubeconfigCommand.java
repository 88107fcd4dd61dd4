package io.myriad.cli;

import java.io.IOException;
import java.nio.file.Files;

import picocli.CommandLine.ParseResult;

import io.myriad.cli.cluster.Cluster;
import io.myriad.cli.cluster.ClusterState;
import io.myriad.cli.cluster.Pki;
import io.myriad.cli.error.UserError;

/** {@code get kubeconfig}: prints the administrator's self-contained kubeconfig. */
final class GetKubeconfigCommand implements Action {

    @Override
    public void run(ParseResult arguments, Session session) throws IOException {
        ClusterState state = session.clusters().load(Commands.clusterName(arguments, session));
        Cluster cluster = state.cluster();
        if (state.isCopy()) {
            throw new UserError("cluster '" + cluster.name() + "' is a copy of '" + state.origin()
                    + "' and has no kubeconfig of its own until it is started: myriad start --name " + cluster.name());
        }
        session.terminal().out().print(Files.readString(cluster.directory().pki().kubeconfig(Pki.Identity.ADMIN)));
    }
}
