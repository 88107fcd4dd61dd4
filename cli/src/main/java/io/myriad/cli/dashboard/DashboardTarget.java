package io.myriad.cli.dashboard;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

import io.myriad.cli.cluster.Cluster;
import io.myriad.cli.cluster.JavaCommand;
import io.myriad.cli.cluster.Pki;
import io.myriad.cli.cluster.Port;
import io.myriad.cli.error.UserError;
import io.myriad.cli.kubeconfig.UserKubeconfig;
import io.myriad.cli.process.Supervisor;
import io.myriad.files.TextFile;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The cluster that a dashboard shows. */
public sealed interface DashboardTarget {
    /** Returns the directory for the dashboard's lock, log, key and link. */
    Path directory();

    /** Returns the service's flags for this cluster, and writes the files that they name. */
    List<String> flags(JavaCommand java, boolean actions) throws IOException;

    /** A cluster of {@code create cluster}. */
    record Local(Cluster cluster) implements DashboardTarget {
        @Override
        public Path directory() {
            return cluster.directory().root().resolve("dashboard");
        }

        @Override
        public List<String> flags(JavaCommand java, boolean actions) throws IOException {
            Pki pki = cluster.directory().pki();
            Path kubeconfig = pki.kubeconfig(actions ? Pki.Identity.DASHBOARD_ACTIONS : Pki.Identity.DASHBOARD);
            if (!Files.exists(kubeconfig)) {
                throw new UserError("cluster '" + cluster.name()
                        + "' was started by an older release; run 'myriad stop' and 'myriad start'");
            }
            Path script = directory().resolve("scale.sh");
            List<String> scale = new ArrayList<>(java.ofCommand());
            scale.addAll(1,
                    List.of("-Dmyriad.build=" + java.build(), "-Duser.home=" + System.getProperty("user.home")));
            scale.addAll(List.of("scale", "nodes", "--name=" + cluster.name()));
            TextFile.replace(script,
                    scale.stream().map(Supervisor::shellWord).collect(Collectors.joining(" ", "exec ", " \"$@\"\n")));
            String actuators = cluster.components()
                    .map(one -> one.name() + "=http://" + Cluster.ADDRESS + ":" + cluster.port(one, Port.MANAGEMENT))
                    .collect(Collectors.joining(","));
            return List.of("--kubeconfig=" + kubeconfig, "--servers=" + String.join(",", cluster.apiServerUrls()),
                    "--cluster-name=" + cluster.name(), "--actuators=" + actuators, "--actions=" + actions,
                    "--scale-script=" + script);
        }
    }

    /** A context of a kubeconfig file. */
    record Context(Path file, String name, Path directory) implements DashboardTarget {
        /** Finds the first file with the context, which is the current one if the name is empty. */
        public static Context find(List<Path> files, String wanted, Path dashboards) throws IOException {
            String name = UserKubeconfig.contextName(files, wanted);
            for (Path file : files) {
                if (UserKubeconfig.contexts(List.of(file)).contains(name)) {
                    return new Context(file, name, dashboards.resolve(
                            UUID.nameUUIDFromBytes((file.toRealPath() + "\n" + name).getBytes(UTF_8)).toString()));
                }
            }
            throw new UserError("no context is named '" + name + "'; see 'kubectl config get-contexts'");
        }

        @Override
        public List<String> flags(JavaCommand java, boolean actions) {
            return List.of("--kubeconfig=" + file, "--context=" + name, "--cluster-name=" + name,
                    "--actions=" + actions);
        }
    }
}
