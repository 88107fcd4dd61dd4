package io.myriad.local.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.model.pool.NodePools;

/**
 * The settings of a new cluster. The precedence is flags, environment variables, the configuration file, defaults.
 *
 * @param name the cluster's name
 * @param givenVersion the value of {@link Setting#KUBERNETES_VERSION}, if it is set
 * @param size the number of nodes and of each service's replicas
 * @param listen the address of the API servers
 * @param taint whether simulated nodes are tainted
 * @param behavior the file with the behavior rules for simulated pods, or empty
 * @param scheduling the KubeSchedulerConfiguration file, or empty
 * @param extraFlags the user's flags for the services, with absolute paths
 * @param waitLimit how long to wait for the nodes to be ready; zero to not wait
 */
public record ClusterSettings(String name, Optional<KubernetesVersion> givenVersion, ClusterSize size, String listen,
        boolean taint, String behavior,
        String scheduling, ExtraFlags extraFlags, Duration waitLimit) {

    /** The environment variable that names the configuration file if {@code --config} is not given. */
    public static final String CONFIG_VARIABLE = "MYRIAD_CONFIG";

    /**
     * Resolves the settings from all sources.
     *
     * @param flags the values of the given flags
     * @param environment the environment variables
     * @param configFile the value of {@code --config}
     * @throws io.myriad.terminal.UserError naming the source and the value if a value is invalid, even if another
     *         source overrides it
     */
    public static ClusterSettings resolve(Map<Setting, String> flags, Map<String, String> environment,
            Optional<Path> configFile) {
        return resolve(flags, environment, configFile, ConfigFile.NONE, List.of());
    }

    /**
     * Resolves the settings from all sources, with a snapshot's settings in place of the defaults.
     *
     * @param poolFlags the flags that define the default pool
     */
    public static ClusterSettings resolve(Map<Setting, String> flags, Map<String, String> environment,
            Optional<Path> configFile, ConfigFile snapshot, List<PoolSettings.Change> poolFlags) {
        Map<Setting, String> values = new EnumMap<>(Setting.class);
        ConfigFile config = configFile
                .or(() -> Optional.ofNullable(environment.get(CONFIG_VARIABLE)).filter(file -> !file.isEmpty())
                        .map(Path::of))
                .map(ConfigFile::read).orElse(ConfigFile.NONE);
        values.putAll(config.settings());
        for (Setting setting : Setting.values()) {
            String value = environment.get(setting.variable());
            if (value != null && !value.isEmpty()) {
                values.put(setting, setting.check(value, setting.variable()));
            }
        }
        flags.forEach((setting, value) -> values.put(setting, setting.check(value, setting.flag())));
        String poolsFile = UserPaths.resolve(Path.of(""), text(values, Setting.POOLS));
        PoolSettings pools = poolsFile.isEmpty()
                ? config.pools().or(snapshot::pools).orElse(PoolSettings.NONE)
                : PoolSettings.read(Path.of(poolsFile));
        pools.count().ifPresent(count -> values.putIfAbsent(Setting.NODES, count));
        snapshot.settings().forEach(values::putIfAbsent);
        return of(values, pools.resolve(values, poolFlags), snapshot.extraFlags().overriddenBy(config.extraFlags()));
    }

    /** Returns a copy with service flags from the command line, which replace those of the same name from the file. */
    public ClusterSettings with(ExtraFlags given) {
        return new ClusterSettings(name, givenVersion, size, listen, taint, behavior, scheduling,
                extraFlags.overriddenBy(UserPaths.resolve(Path.of("").toAbsolutePath(), given)), waitLimit);
    }

    /** Returns the version that the settings or the API server's flags ask for. */
    public Optional<KubernetesVersion> version() {
        return givenVersion.or(extraFlags::emulatedVersion);
    }

    private static ClusterSettings of(Map<Setting, String> values, NodePools pools, ExtraFlags extraFlags) {
        return new ClusterSettings(text(values, Setting.NAME),
                KubernetesVersion.find(text(values, Setting.KUBERNETES_VERSION)), ClusterSize.of(values, pools),
                text(values, Setting.LISTEN),
                Boolean.parseBoolean(text(values, Setting.TAINT)),
                UserPaths.resolve(Path.of(""), text(values, Setting.BEHAVIOR)),
                UserPaths.resolve(Path.of(""), text(values, Setting.SCHEDULING)), extraFlags,
                Setting.duration(text(values, Setting.WAIT)));
    }

    static String text(Map<Setting, String> values, Setting setting) {
        String value = values.get(setting);
        return value == null ? setting.defaultValue() : value;
    }
}
