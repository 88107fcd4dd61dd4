package io.myriad.starter.actuator;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

import io.myriad.flags.FlagValues;
import io.myriad.starter.flags.ServiceLinks;

/**
 * The defaults of the management server that depend on other properties.
 *
 * <p> The APIs of a service have Netty servers of their own, so Spring Boot's web server is the management server, and
 * {@code server.port} follows {@code management.server.port}. Spring Boot requires a second server for
 * {@code management.server.address} and {@code management.server.ssl}; the first one then serves nothing, on a free
 * port of the loopback interface.
 */
public final class ManagementDefaults {
    private static final String LOOPBACK = "127.0.0.1";
    private static final String PORT = "management.server.port";
    private static final String ADDRESS = "management.server.address";
    private static final String SERVER_PORT = "server.port";

    private ManagementDefaults() {}

    /**
     * Adds the defaults to an environment that has all of the user's settings.
     *
     * @param defaultPort the port if none is set; 0 for no server
     */
    public static void apply(ConfigurableEnvironment environment, int defaultPort) {
        Long management = port(environment, PORT);
        Long server = port(environment, SERVER_PORT);
        long port = management != null ? management : server != null ? server : defaultPort == 0 ? -1 : defaultPort;
        boolean separate = environment.containsProperty(ADDRESS)
                || environment.containsProperty("management.server.ssl.enabled") || (management != null && port == 0);
        Map<String, Object> ports = new HashMap<>();
        ports.put(SERVER_PORT, separate ? 0 : port);
        if (management != null || separate || port != 0) {
            ports.put(PORT, port);
        }
        environment.getPropertySources().addFirst(new MapPropertySource("managementPorts", ports));

        Map<String, Object> defaults = new HashMap<>();
        defaults.put("server.address", LOOPBACK);
        if (separate) {
            defaults.put(ADDRESS, "${server.address}");
        }
        if (port < 0) {
            defaults.put("spring.main.web-application-type", "none");
        }
        // Log levels can be read by default, and changed once the user has chosen the endpoints or their access.
        if (!isSet(environment, "management.endpoints.web.exposure.include")
                && !isSet(environment, "management.endpoints.access.default")) {
            defaults.put("management.endpoint.loggers.access", "read-only");
        }
        environment.getPropertySources().addLast(new MapPropertySource("managementDefaults", defaults));
    }

    private static boolean isSet(ConfigurableEnvironment environment, String name) {
        return environment.containsProperty(name) || environment.containsProperty(name + "[0]");
    }

    private static @Nullable Long port(ConfigurableEnvironment environment, String name) {
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            ConfigurationProperty property = source.getConfigurationProperty(ConfigurationPropertyName.of(name));
            if (property != null && !ServiceLinks.isLink(property)) {
                long port = FlagValues.parseLong(name, environment.resolvePlaceholders(property.getValue().toString()));
                FlagValues.requirePort(name, port == -1 ? 0 : port);
                return port;
            }
        }
        return null;
    }
}
