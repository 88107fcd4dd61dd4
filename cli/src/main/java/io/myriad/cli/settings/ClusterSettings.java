package io.myriad.cli.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of a new cluster: from flags, else variables, else the configuration file, else defaults.
 *
 * @param name
 *            the cluster's name
 * @param size
 *            how many of what
 * @param listen
 *            the address of the API servers
 * @param taint
 *            whether simulated nodes take only pods that tolerate them
 * @param behavior
 *            the file with rules for what simulated pods do, or empty
 * @param scheduling
 *            the file with a KubeSchedulerConfiguration, or empty
 * @param extraFlags
 *            the user's flags for the services, with absolute paths
 * @param waitLimit
 *            how long to wait for the nodes to be ready; zero: not at all
 */
public record ClusterSettings(String name, ClusterSize size, String listen, boolean taint, String behavior,
        String scheduling, ExtraFlags extraFlags, Duration waitLimit) {

    /** The variable that names a file when the flag {@code --config} does not. */
    public static final String CONFIG_VARIABLE = "MYRIAD_CONFIG";

    /**
     * Brings the sources together.
     *
     * @param flags
     *            the values of the flags that were given
     * @param environment
     *            the environment's variables
     * @param configFile
     *            the file that {@code --config} names
     * @throws io.myriad.cli.error.UserError
     *             naming the source and the value if a value is not valid, also when another source overrides it
     */
    public static ClusterSettings resolve(Map<Setting, String> flags, Map<String, String> environment,
            Optional<Path> configFile) {
        Map<Setting, String> values = new EnumMap<>(Setting.class);
        for (Setting setting : Setting.values()) {
            values.put(setting, setting.defaultValue());
        }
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
        return of(values, config.extraFlags());
    }

    /** The same with flags for the services from the command line, which replace the file's of the same names. */
    public ClusterSettings with(ExtraFlags given) {
        return new ClusterSettings(name, size, listen, taint, behavior, scheduling,
                extraFlags.overriddenBy(UserPaths.resolve(Path.of("").toAbsolutePath(), given)), waitLimit);
    }

    private static ClusterSettings of(Map<Setting, String> values, ExtraFlags extraFlags) {
        return new ClusterSettings(text(values, Setting.NAME), ClusterSize.of(values), text(values, Setting.LISTEN),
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
