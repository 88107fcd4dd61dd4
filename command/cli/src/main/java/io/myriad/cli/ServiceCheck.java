package io.myriad.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.myriad.cli.cluster.AllInOneArguments;
import io.myriad.cli.cluster.Cluster;
import io.myriad.cli.cluster.JavaCommand;
import io.myriad.cli.cluster.ServiceKind;
import io.myriad.cli.error.UserError;
import io.myriad.cli.settings.ExtraFlags;
import io.myriad.files.TextFile;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Validates the user's service configuration before anything is stopped or started. Only the services can parse their
 * flags and files, so the check runs in a process with their code.
 */
final class ServiceCheck {
    private static final String MAIN_CLASS = "io.myriad.allinone.ConfigurationCheck";

    private ServiceCheck() {}

    /**
     * Validates these services, even if the cluster has no instance of them. Services without user-supplied files or
     * flags are skipped.
     *
     * @throws UserError naming the service, the flag or file, and the cause
     */
    static void run(Session session, Cluster cluster, Stream<ServiceKind> services)
            throws IOException, InterruptedException {
        List<ServiceKind> configured = services.distinct().filter(cluster::isConfigured).toList();
        if (configured.isEmpty()) {
            return;
        }
        cluster.directory().pki().ensureServices(cluster.certificates(), session.clock());
        Cluster checked = cluster.withEveryService(session.random());
        if (cluster.size().definesPools()) {
            // A simulator that restarts must not read pools that the check then rejects.
            Path pools = cluster.directory().pools().resolveSibling("checked-pools.yaml");
            cluster.directory().prepare();
            TextFile.replace(pools, cluster.size().pools().fileText());
            checked = checked.withDefault(ServiceKind.HOLLOW_NODES, new ExtraFlags.Flag("pools", pools.toString()));
        }
        JavaCommand java = session.java().get();
        List<String> command = new ArrayList<>(java.start(java.smallProcessFlags()));
        command.add(MAIN_CLASS);
        Process check = new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        try {
            try (OutputStream input = check.getOutputStream()) {
                input.write(AllInOneArguments.render(checked, configured)
                        .getBytes(UTF_8));
            }
            List<String> errors = new String(check.getErrorStream().readAllBytes(), UTF_8).lines().toList();
            if (check.waitFor() != 0) {
                throw new UserError(errors.isEmpty()
                        ? "cannot check the configuration: exit code " + check.exitValue()
                        : errors.getLast());
            }
        } finally {
            check.destroyForcibly();
        }
    }
}
