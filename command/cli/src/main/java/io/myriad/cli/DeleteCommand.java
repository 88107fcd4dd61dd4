package io.myriad.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import picocli.CommandLine.ParseResult;

import io.myriad.cli.cluster.Cluster;
import io.myriad.cli.cluster.ClusterState;
import io.myriad.cli.cluster.Clusters;
import io.myriad.cli.error.UserError;
import io.myriad.cli.settings.Setting;

/** {@code delete cluster}: removes a cluster's processes, data and kubeconfig entries. */
final class DeleteCommand implements Action {

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Clusters clusters = session.clusters();
        Optional<Path> kubeconfig = Commands.file(arguments, Commands.KUBECONFIG);
        List<String> named = arguments.matchedPositionalValue(0, List.<String>of());
        if (Commands.isSet(arguments, Commands.ALL)
                && (!named.isEmpty() || arguments.hasMatchedOption(Commands.NAME))) {
            throw new UserError(
                    Commands.ALL + " would also delete the clusters that you did not name; give either names or "
                            + Commands.ALL);
        }
        List<String> names = Commands.isSet(arguments, Commands.ALL)
                ? clusters.namesWithRemnants()
                : named.isEmpty() ? List.of(Commands.clusterName(arguments, session)) : named;
        if (named.isEmpty() && arguments.commandSpec().name().equals("clusters")
                && !Commands.isSet(arguments, Commands.ALL)) {
            throw new UserError("specify the names of the clusters, or " + Commands.ALL);
        }
        for (String name : names) {
            Setting.NAME.check(name, "NAME");
        }
        for (String name : names) {
            try (Clusters.Lock lock = clusters.lock(name)) {
                delete(name, session, kubeconfig);
            }
        }
    }

    private static void delete(String name, Session session, Optional<Path> kubeconfig)
            throws IOException, InterruptedException {
        Clusters clusters = session.clusters();
        ClusterState state;
        try {
            state = clusters.load(name);
        } catch (UserError e) {
            if (!clusters.exists(name)) {
                throw new UserError(clusters.notFound(name), e);
            }
            // After an interrupted creation or deletion, or with a corrupt state file, delete whatever exists.
            session.progress().step("Deleting the remains of cluster \"" + name + "\"", step -> {
                clusters.discard(name);
                return "";
            });
            Lifecycle.removeContext(session, session.kubeconfig(kubeconfig), Cluster.contextName(name));
            return;
        }
        new Lifecycle(session, state).delete(kubeconfig);
    }
}
