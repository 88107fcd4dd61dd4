package io.myriad.cli.dashboard;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

import io.myriad.control.kubeconfig.KubeContext;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.Port;
import io.myriad.local.kubeconfig.UserKubeconfig;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The cluster that a dashboard shows. */
public sealed interface DashboardTarget {
    /** Returns the directory for the dashboard's lock, log, key and link. */
    Path directory();

    /** Returns the service's flags for this cluster. */
    List<String> flags(boolean actions);

    /** Whether a credential plugin may prompt on the terminal. */
    default boolean mayPrompt() {
        return false;
    }

    /** A cluster of {@code create cluster}, and the value of {@code MYRIAD_HOME} that has it. */
    record Local(Cluster cluster, Path home) implements DashboardTarget {
        @Override
        public Path directory() {
            return cluster.directory().root().resolve("dashboard");
        }

        @Override
        public List<String> flags(boolean actions) {
            Pki pki = cluster.directory().pki();
            Path kubeconfig = pki.kubeconfig(actions ? Pki.Identity.DASHBOARD_ACTIONS : Pki.Identity.DASHBOARD);
            if (!Files.exists(kubeconfig) || !Files.exists(cluster.directory().managementToken())) {
                throw new UserError("cluster '" + cluster.name()
                        + "' was started by an older release; " + cluster.restartAdvice());
            }
            String actuators = cluster.components()
                    .map(one -> one.name() + "=http://" + Cluster.ADDRESS + ":" + cluster.port(one, Port.MANAGEMENT))
                    .collect(Collectors.joining(","));
            return List.of("--kubeconfig=" + kubeconfig, "--servers=" + String.join(",", cluster.apiServerUrls()),
                    "--cluster-name=" + cluster.name(), "--actuators=" + actuators,
                    "--actuator-token-file=" + cluster.directory().managementToken(), "--actions=" + actions,
                    "--myriad-home=" + home);
        }
    }

    /** A context of the user's kubeconfig files. */
    record Context(List<Path> files, String name, boolean mayPrompt, Path directory) implements DashboardTarget {
        /** Finds the named context, or the current one if the name is empty. */
        public static Context find(List<Path> files, String wanted, Path dashboards) throws IOException {
            if (!wanted.isEmpty() && !UserKubeconfig.contexts(files).contains(wanted)) {
                throw new UserError("no context is named '" + wanted + "'; see 'kubectl config get-contexts'");
            }
            KubeContext context = UserKubeconfig.context(files, wanted);
            String identity = context.file().toRealPath() + "\n" + context.name();
            return new Context(files, context.name(), context.hasPlugin(),
                    dashboards.resolve(UUID.nameUUIDFromBytes(identity.getBytes(UTF_8)).toString()));
        }

        @Override
        public List<String> flags(boolean actions) {
            String paths = files.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
            return List.of("--kubeconfig=" + paths, "--context=" + name, "--cluster-name=" + name,
                    "--actions=" + actions);
        }
    }
}
