package io.myriad.starter.flags;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.myriad.flags.FlagTable;
import io.myriad.flags.FlagValues;
import io.myriad.flags.Flags;
import io.myriad.metrics.BuildInfo;
import io.myriad.starter.logging.KubernetesLogFormatter;

/**
 * The flags of one service. A subclass is in the package of the service's table {@code flags.txt}. The flag
 * {@code --secure-port} of the service {@code scheduler} is the property {@code myriad.scheduler.secure-port}.
 */
public abstract class ServiceFlags {
    private static final String MANAGEMENT_PORT = "management-port";
    /** The lowest values of {@code -v} for the log levels debug and trace. */
    private static final int DEBUG_VERBOSITY = 4;
    private static final int TRACE_VERBOSITY = 6;

    private final String name;
    private final FlagTable table;

    /** @param name the service's name in properties and logs, such as {@code apiserver} */
    protected ServiceFlags(String name, FlagTable table) {
        this.name = name;
        this.table = table;
    }

    public final String name() {
        return name;
    }

    public final FlagTable table() {
        return table;
    }

    /** Returns the prefix of the service's properties. */
    public final String prefix() {
        return "myriad." + name;
    }

    /** Returns the default of {@code --management-port}; 0 means none. */
    public final int defaultManagementPort() {
        return table.flags().stream().filter(flag -> flag.name().equals(MANAGEMENT_PORT))
                .mapToInt(flag -> Integer.parseInt(flag.byDefault())).findFirst().orElse(0);
    }

    /** Returns the output of {@code --version}, which as upstream ignores {@code --emulated-version}. */
    public String version() {
        return "Kubernetes " + BuildInfo.VERSION;
    }

    /** Returns the arguments that upstream's environment variables stand for. */
    protected List<String> variables(Map<String, String> environment) {
        return List.of();
    }

    /** Returns arguments that replace all other settings, if one of the flags names a file with them. */
    protected Optional<List<String>> configFile(Flags flags) {
        return Optional.empty();
    }

    /** Returns the loggers whose level {@code -v} sets. */
    public List<String> loggers() {
        return List.of(getClass().getPackageName(), "io.myriad.control");
    }

    /**
     * Translates a flag for a feature of Spring Boot into Spring Boot's properties.
     *
     * @param flag the name without dashes
     * @param value the effective value, as {@link Flags#values} has it
     * @return no properties for other flags
     */
    protected Map<String, Object> bootProperties(String flag, Object value) {
        if (flag.equals(MANAGEMENT_PORT) && value instanceof Long port) {
            FlagValues.requirePort("--" + MANAGEMENT_PORT, port);
            return Map.of("management.server.port", port == 0 ? -1 : port);
        }
        if (flag.equals("v") && value instanceof Long verbosity) {
            return logLevel(verbosity >= TRACE_VERBOSITY ? "trace" : verbosity >= DEBUG_VERBOSITY ? "debug" : "info");
        }
        if (flag.equals("logging-format")) {
            boolean json = FlagValues.oneOf("--logging-format", value.toString(), "text", "json").equals("json");
            return Map.of("logging.structured.format.console", json ? KubernetesLogFormatter.class.getName() : "");
        }
        return Map.of();
    }

    /** Returns the properties that set the level of the service's {@link #loggers}. */
    protected final Map<String, Object> logLevel(String level) {
        Map<String, Object> properties = new HashMap<>();
        loggers().forEach(logger -> properties.put("logging.level." + logger, level));
        return properties;
    }
}
