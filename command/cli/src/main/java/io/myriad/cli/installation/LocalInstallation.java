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
import java.util.function.Predicate;

import io.myriad.local.client.Management;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.FlagFiles;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.Port;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.lifecycle.Lifecycle;
import io.myriad.local.lifecycle.LocalRestart;
import io.myriad.local.lifecycle.LocalScaling;
import io.myriad.local.lifecycle.Renewal;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.ConfigFile;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.local.settings.PoolSettings;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.UserError;

/** A cluster of {@code create cluster}. */
public final class LocalInstallation implements Installation {
    /** Flags that a clone does not inherit: they name data that it must not share with the original, or has already. */
    private static final Set<String> NOT_INHERITED = Set.of("audit-log-path", "value-store", "initial-snapshot",
            "force-new-cluster");

    private final Session session;
    private ClusterState state;
    private Cluster cluster;

    public LocalInstallation(Session session, ClusterState state) {
        this.session = session;
        this.state = state;
        this.cluster = state.cluster();
    }

    @Override
    public String description() {
        return "cluster '" + cluster.name() + "'";
    }

    @Override
    public List<Instance> instances() {
        return cluster.components().map(this::instance).toList();
    }

    private Instance instance(Component component) {
        return new Instance(component.name(), component.kind(), cluster.flags(component));
    }

    @Override
    public InetSocketAddress address(Instance instance) throws IOException {
        if (cluster.directory().supervisor().supervisor().isEmpty()) {
            throw new UserError(description() + " is not running; start it with 'myriad start --name " + cluster.name()
                    + "', or replace a damaged one with 'myriad create cluster --from-snapshot FILE'");
        }
        return instance.kind() == ServiceKind.STORE
                ? new InetSocketAddress(InetAddress.ofLiteral(Cluster.ADDRESS),
                        cluster.port(component(instance), Port.CLIENT))
                : new InetSocketAddress(cluster.listen(), cluster.port(component(instance), Port.SECURE));
    }

    private Component component(Instance instance) {
        return cluster.requireComponent(instance.name());
    }

    @Override
    public Pki pki(Path scratch) {
        return cluster.directory().pki();
    }

    @Override
    public Endpoint endpoint(Pki pki) {
        return new Endpoint(cluster.contextName(), cluster.serverUrl());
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
        return Management.of(cluster, component(instance)).read(endpoint, mediaType);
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
    public void replaceKeys(Pki keys, Duration limit) throws IOException, InterruptedException {
        Lifecycle lifecycle = new Lifecycle(session, state);
        lifecycle.stop(Lifecycle.STOP_GRACE);
        keys.copyKeysTo(cluster.directory().pki());
        lifecycle.start(limit, true);
    }

    @Override
    public void publishKeys(Pki pki, List<Path> changed, Duration limit) throws IOException {
        Renewal.run(session, state);
    }

    @Override
    public void restart(Predicate<Instance> chosen, Duration limit) throws IOException, InterruptedException {
        LocalRestart.run(session, state, component -> chosen.test(instance(component)), limit, _ -> {});
    }

    @Override
    public Scaler scaler(Duration limit) {
        return new LocalScaler(limit);
    }

    private final class LocalScaler implements Scaler {
        private final Duration limit;

        LocalScaler(Duration limit) {
            this.limit = limit;
        }

        @Override
        public void check(Map<ServiceKind, Integer> counts) {
            // A local cluster can have any numbers that 'create cluster' accepts.
        }

        @Override
        public String name(ServiceKind kind, int number) {
            return cluster.components(kind).skip(number - 1L).findFirst().map(Component::name)
                    .orElse(kind.key() + "-" + number);
        }

        @Override
        public void remove(Instance replica) throws IOException {
            LocalScaling.remove(cluster, component(replica));
        }

        @Override
        public boolean resize(Map<ServiceKind, Integer> counts) throws IOException, InterruptedException {
            boolean separate = !cluster.size().inOneProcess();
            state = LocalScaling.resize(session, state, counts, limit);
            cluster = state.cluster();
            return separate;
        }

        @Override
        public boolean add(ServiceKind kind, String name) throws IOException, InterruptedException {
            return LocalScaling.add(session, state, cluster.requireComponent(name), limit);
        }
    }
}
