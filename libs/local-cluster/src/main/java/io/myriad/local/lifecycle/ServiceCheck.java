package io.myriad.local.lifecycle;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.myriad.files.TextFile;
import io.myriad.local.cluster.AllInOneArguments;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.settings.ClusterSettings;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Validates the user's service configuration before anything is stopped or started. Only the services can parse their
 * flags and files, so the check runs in a process with their code.
 */
public final class ServiceCheck {
    private static final String MAIN_CLASS = "io.myriad.allinone.ConfigurationCheck";

    private ServiceCheck() {}

    /**
     * Validates all services of a new cluster. They read the cluster's copies of the files, since the originals may be
     * pipes; error messages name the originals.
     */
    public static void runForNew(Session session, Cluster cluster, ClusterSettings settings)
            throws IOException, InterruptedException {
        try {
            // Rules that can never match are rejected only on creation: an existing cluster that has them must still
            // start.
            Cluster strict = Files.exists(cluster.directory().behavior())
                    ? cluster.withDefault(ServiceKind.HOLLOW_NODES, new ExtraFlags.Flag("strict-behavior", "true"))
                    : cluster;
            run(session, strict, Stream.of(ServiceKind.values()));
        } catch (UserError e) {
            String message = String.valueOf(e.getMessage());
            for (String service : ExtraFlags.SERVICES) {
                List<ExtraFlags.Flag> copied = cluster.extraFlags().of(service);
                for (int i = 0; i < copied.size(); i++) {
                    if (copied.get(i).namesInput()) {
                        message = message.replace(cluster.directory().root().resolve(copied.get(i).value()).toString(),
                                settings.extraFlags().of(service).get(i).value());
                    }
                }
            }
            throw new UserError(message
                    .replace(cluster.directory().behavior().toString(), settings.behavior())
                    .replace("--config: " + cluster.directory().scheduling(),
                            Setting.SCHEDULING.flag() + ": " + settings.scheduling()),
                    e);
        }
    }

    /**
     * Validates these services, even if the cluster has no instance of them. Services without user-supplied files or
     * flags are skipped.
     *
     * @throws UserError naming the service, the flag or file, and the cause
     */
    public static void run(Session session, Cluster cluster, Stream<ServiceKind> services)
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
