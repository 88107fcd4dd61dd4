package io.myriad.cli.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.lifecycle.Lifecycle;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.flag;
import static io.myriad.cli.command.CommandSpecs.named;
import static io.myriad.cli.command.CommandSpecs.updatedKubeconfig;

/** {@code delete cluster}: removes a cluster's processes, data and kubeconfig entries. */
public final class DeleteCommand implements Action {
    public static CommandSpec clusterSpec() {
        return named(
                command(new DeleteCommand(), "Delete a cluster with its processes, data and kubeconfig entries."))
                .addOption(flag(Arguments.ALL, "delete all clusters"))
                .addOption(updatedKubeconfig());
    }

    public static CommandSpec clustersSpec() {
        return command(new DeleteCommand(), "Delete several clusters.")
                .addPositional(PositionalParamSpec.builder().paramLabel("NAME").type(List.class)
                        .auxiliaryTypes(String.class).index("0..*").arity("0..*").description("names of the clusters")
                        .build())
                .addOption(OptionSpec.builder("-A", Arguments.ALL).type(boolean.class).arity("0")
                        .description("delete all clusters").build())
                .addOption(updatedKubeconfig());
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Clusters clusters = session.clusters();
        Optional<Path> kubeconfig = Arguments.file(arguments, Arguments.KUBECONFIG);
        List<String> named = arguments.matchedPositionalValue(0, List.<String>of());
        if (Arguments.isSet(arguments, Arguments.ALL)
                && (!named.isEmpty() || arguments.hasMatchedOption(Arguments.NAME))) {
            throw new UserError(
                    Arguments.ALL + " would also delete the clusters that you did not name; give either names or "
                            + Arguments.ALL);
        }
        List<String> names = Arguments.isSet(arguments, Arguments.ALL)
                ? clusters.namesWithRemnants()
                : named.isEmpty() ? List.of(Arguments.clusterName(arguments, session)) : named;
        if (named.isEmpty() && arguments.commandSpec().name().equals("clusters")
                && !Arguments.isSet(arguments, Arguments.ALL)) {
            throw new UserError("specify the names of the clusters, or " + Arguments.ALL);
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
