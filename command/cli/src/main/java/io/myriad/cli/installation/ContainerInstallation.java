package io.myriad.cli.installation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.myriad.cli.archive.ScratchDirectory;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.kubeconfig.UserKubeconfig;
import io.myriad.local.settings.ConfigFile;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.local.settings.PoolSettings;
import io.myriad.local.settings.Setting;

/** What Compose and the chart have in common: services run in Myriad's images, and commands can be run beside them. */
abstract sealed class ContainerInstallation implements Installation permits ComposeProject, HelmRelease {
    /** The dashboard is not part of the control plane, but has to restart when the keys change. */
    static final String DASHBOARD = "dashboard";

    private static final int STORE_PORT = 2379;
    private static final int API_PORT = 6443;
    /** The time limit for one request to Docker or to the host cluster. */
    static final Duration REQUEST_LIMIT = Duration.ofMinutes(1);
    /** The number of lines of each container's log that are collected. */
    static final int LOG_LINES = 50_000;
    /** The images have no HTTP client. The management port needs no certificate on the loopback address. */
    private static final String GET = "exec 3<> /dev/tcp/127.0.0.1/$0"
            + " && printf 'GET /actuator/%s HTTP/1.0\\r\\nAccept: %s\\r\\n\\r\\n' \"$1\" \"$2\" >&3 && cat <&3";

    /** Returns the port in its container for the clients of a store member or an API server. */
    static int clientPort(Instance instance) {
        return instance.kind() == ServiceKind.STORE ? STORE_PORT : API_PORT;
    }

    /** Runs a command in an instance's container, and returns its output. */
    abstract byte[] exec(Instance instance, String... command) throws IOException, InterruptedException;

    /** Returns the service that has this name in Compose and in the chart's labels. */
    static Optional<ServiceKind> kind(String name) {
        return Stream.of(ServiceKind.values()).filter(kind -> name.matches(kind.key() + "(-\\d+)?")).findFirst();
    }

    /** Returns the endpoint within the containers' network. */
    @Override
    public Endpoint endpoint(Pki pki) throws IOException {
        List<Path> administrator = List.of(pki.kubeconfig(Pki.Identity.ADMIN));
        return new Endpoint(UserKubeconfig.context(administrator, "").name(),
                UserKubeconfig.read(administrator, "", "myriad").servers().getFirst().toString());
    }

    @Override
    public byte[] readFile(Instance instance, String path) throws IOException, InterruptedException {
        return exec(instance, "cat", path);
    }

    @Override
    public byte[] actuator(Instance instance, String endpoint, String mediaType)
            throws IOException, InterruptedException {
        String port = instance.flag("management-port").orElseThrow(() -> new IOException("no --management-port"));
        return ActuatorResponse.body(exec(instance, "bash", "-c", GET, port, endpoint, mediaType));
    }

    /** A clone has one process, and inherits only the settings without which the data would be misread. */
    @Override
    public ConfigFile exportSettings(ClusterDirectory target) throws IOException, InterruptedException {
        ConfigFile basic = basicSettings();
        Map<Setting, String> settings = new EnumMap<>(basic.settings());
        Optional<PoolSettings> pools = Optional.empty();
        Path poolsFile = target.root().resolve("pools.yaml");
        if (copy(ServiceKind.HOLLOW_NODES, "pools", poolsFile)) {
            pools = Optional.of(PoolSettings.read(poolsFile));
            pools.get().count().ifPresent(count -> settings.put(Setting.NODES, count));
            Files.delete(poolsFile);
        }
        if (copy(ServiceKind.HOLLOW_NODES, "behavior", target.behavior())) {
            settings.put(Setting.BEHAVIOR, target.relative(target.behavior()));
        }
        if (copy(ServiceKind.SCHEDULER, "config", target.scheduling())) {
            settings.put(Setting.SCHEDULING, target.relative(target.scheduling()));
        }
        ExtraFlags flags = basic.extraFlags();
        Path encryption = target.root().resolve("encryption.yaml");
        if (copy(ServiceKind.APISERVER, ExtraFlags.ENCRYPTION, encryption)) {
            flags = flags.plus(ServiceKind.APISERVER.key(),
                    new ExtraFlags.Flag(ExtraFlags.ENCRYPTION, target.relative(encryption)));
        }
        return new ConfigFile(settings, flags, pools);
    }

    @Override
    public void replaceKeys(Pki keys, Duration limit) throws IOException, InterruptedException {
        try (ScratchDirectory scratch = ScratchDirectory.create()) {
            Pki copy = new Pki(scratch.path());
            publishKeys(copy, keys.copyKeysTo(copy), limit);
        }
        restartAtOnce(limit);
    }

    /** Restarts all services together, as is needed when they no longer trust each other. */
    abstract void restartAtOnce(Duration limit) throws IOException, InterruptedException;

    /** Copies the file that a flag names from the first replica that runs. Returns false without the flag. */
    private boolean copy(ServiceKind kind, String flag, Path target) throws IOException, InterruptedException {
        IOException failure = null;
        for (Instance instance : instances(kind)) {
            Optional<String> path = instance.flag(flag).filter(value -> !value.isEmpty());
            try {
                if (path.isPresent()) {
                    Files.write(target, readFile(instance, path.get()));
                    return true;
                }
            } catch (IOException e) {
                failure = new IOException("cannot read the file of --" + flag + " from " + instance.name() + " ("
                        + e.getMessage() + "); repeat the command when it is running", e);
            }
        }
        if (failure != null) {
            throw failure;
        }
        return false;
    }
}
