package io.myriad.cli.installation;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

import io.myriad.local.client.Management;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.FlagFiles;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.Port;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.settings.ConfigFile;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.local.settings.PoolSettings;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** A cluster of {@code create cluster}. */
public final class LocalInstallation implements Installation {
    /** Flags that a clone does not inherit: they name data that it must not share with the original, or has already. */
    private static final Set<String> NOT_INHERITED = Set.of("audit-log-path", "value-store", "initial-snapshot",
            "force-new-cluster");

    private final Cluster cluster;
    private final Restart restart;

    /** Stops a cluster and starts it again. */
    public interface Restart {
        /** Makes a change while the cluster is stopped. */
        void around(Change change, Duration limit) throws IOException, InterruptedException;
    }

    /** A change to a stopped cluster's files. */
    public interface Change {
        void apply() throws IOException;
    }

    public LocalInstallation(Cluster cluster, Restart restart) {
        this.cluster = cluster;
        this.restart = restart;
    }

    @Override
    public String description() {
        return "cluster '" + cluster.name() + "'";
    }

    @Override
    public List<Instance> instances() {
        return cluster.components()
                .map(component -> new Instance(component.name(), component.kind(), cluster.flags(component))).toList();
    }

    @Override
    public InetSocketAddress address(Instance instance) throws IOException {
        if (cluster.directory().supervisor().supervisor().isEmpty()) {
            throw new UserError(description() + " is not running; start it with 'myriad start --name " + cluster.name()
                    + "', or replace a damaged one with 'myriad create cluster --from-snapshot FILE'");
        }
        return new InetSocketAddress(InetAddress.ofLiteral(Cluster.ADDRESS),
                port(instance, instance.kind() == ServiceKind.STORE ? Port.CLIENT : Port.SECURE));
    }

    private int port(Instance instance, Port port) {
        return cluster.port(cluster.component(instance.name()).orElseThrow(), port);
    }

    @Override
    public Pki pki(Path scratch) {
        return cluster.directory().pki();
    }

    @Override
    public Endpoint endpoint(Pki pki) {
        return new Endpoint(cluster.contextName(), cluster.certificates().serverUrl());
    }

    @Override
    public ConfigFile exportSettings(ClusterDirectory target) throws IOException {
        ClusterDirectory own = cluster.directory();
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        settings.put(Setting.NAME, cluster.name());
        settings.putAll(cluster.size().values());
        // Earlier versions reject the key, and a clone needs a simulator to be given nodes.
        if (cluster.size().simulators() <= 1) {
            settings.remove(Setting.SIMULATORS);
        }
        exportVersion(settings);
        settings.put(Setting.TAINT, Boolean.toString(cluster.taint()));
        if (Files.exists(own.behavior())) {
            settings.put(Setting.BEHAVIOR, target.relative(Files.copy(own.behavior(), target.behavior())));
        }
        if (Files.exists(own.scheduling())) {
            settings.put(Setting.SCHEDULING, target.relative(Files.copy(own.scheduling(), target.scheduling())));
        }
        ExtraFlags inherited = ExtraFlags.NONE;
        for (String service : ExtraFlags.SERVICES) {
            for (ExtraFlags.Flag flag : cluster.extraFlags().of(service)) {
                if (!NOT_INHERITED.contains(flag.name())) {
                    inherited = inherited.plus(service,
                            flag.namesInput() ? flag.with(own.root().resolve(flag.value())) : flag);
                }
            }
        }
        return new ConfigFile(settings, FlagFiles.copy(inherited, target),
                cluster.size().definesPools()
                        ? Optional.of(new PoolSettings(cluster.size().pools(), own.state().toString()))
                        : Optional.empty());
    }

    @Override
    public byte[] readFile(Instance instance, String path) throws IOException {
        return Files.readAllBytes(Path.of(path));
    }

    @Override
    public byte[] actuator(Instance instance, String endpoint, String mediaType) throws IOException {
        return new Management(port(instance, Port.MANAGEMENT)).read(endpoint, mediaType);
    }

    /** Names each file, since an audit log may be in the same directory. */
    @Override
    public Map<String, Source> diagnostics() {
        ClusterDirectory directory = cluster.directory();
        List<Path> files = new ArrayList<>(
                List.of(directory.state(), directory.log("supervisor"), directory.logs().resolve("deaths.tsv")));
        for (Cluster.ProcessSpec process : cluster.processes()) {
            Path log = directory.log(process.name());
            files.addAll(List.of(log, log.resolveSibling(log.getFileName() + ".1")));
        }
        Map<String, Source> sources = new TreeMap<>();
        files.stream().filter(Files::exists)
                .forEach(file -> sources.put(directory.relative(file), () -> Files.readAllBytes(file)));
        return sources;
    }

    /** The all-in-one process restarts the store without exiting. */
    @Override
    public void expectStoreRestarts(List<Instance> members, String reason) throws IOException {
        if (!cluster.size().inOneProcess()) {
            for (Instance member : members) {
                cluster.directory().supervisor().expectExit(member.name(), reason);
            }
        }
    }

    @Override
    public void replaceKeys(Pki keys, Progress progress, Duration limit) throws IOException, InterruptedException {
        restart.around(() -> keys.copyKeysTo(cluster.directory().pki()), limit);
    }
}
