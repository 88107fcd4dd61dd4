package io.myriad.starter.flags;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

import io.myriad.flags.Flags;

/**
 * Connects the flags of a service with a Spring environment.
 *
 * <p>
 * {@link #addCommandLine} makes the command line a property source. {@link #resolve} then looks up every flag in all
 * sources, in their order of precedence, and validates the values as upstream does: Spring's own conversions would
 * reject {@code 1h30m} and read a duration of {@code 60} as milliseconds. The effective values, including defaults,
 * become the first source, from which the {@code @ConfigurationProperties} records are bound.
 */
public final class FlagProperties {
    /** The name of the bean with the resolved {@link Flags}. */
    public static final String BEAN_NAME = "flags";

    private static final String COMMAND_LINE = CommandLinePropertySource.COMMAND_LINE_PROPERTY_SOURCE_NAME;
    private static final String VARIABLES = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    /** Arguments with these prefixes set Spring properties; all others must be flags. */
    private static final List<String> PROPERTY_PREFIXES = List.of("spring", "management", "logging", "server", "info",
            "myriad.management");

    private final ServiceFlags service;
    private final ConfigurableEnvironment environment;
    private final MutablePropertySources sources;

    public FlagProperties(ServiceFlags service, ConfigurableEnvironment environment) {
        this.service = service;
        this.environment = environment;
        this.sources = environment.getPropertySources();
    }

    /** Returns the name of the property source with the effective values of a service's flags. */
    public static String effectiveSourceName(String service) {
        return "flags of " + service;
    }

    /**
     * Adds the command line as the first property source.
     *
     * @throws io.myriad.flags.InvalidFlagException for unknown flags and unsupported values
     */
    public void addCommandLine(List<String> arguments) {
        Map<String, Object> properties = new LinkedHashMap<>();
        List<String> flags = new ArrayList<>();
        for (String argument : arguments) {
            if (isProperty(argument)) {
                int equals = argument.indexOf('=');
                properties.merge(argument.substring(2, equals < 0 ? argument.length() : equals),
                        equals < 0 ? "" : argument.substring(equals + 1), (first, second) -> first + "," + second);
            } else {
                flags.add(argument);
            }
        }
        properties.putAll(properties(flags));
        MapPropertySource source = new MapPropertySource(COMMAND_LINE, properties);
        if (sources.contains(COMMAND_LINE)) {
            sources.replace(COMMAND_LINE, source);
        } else {
            sources.addFirst(source);
        }
    }

    private boolean isProperty(String argument) {
        return Stream.concat(PROPERTY_PREFIXES.stream(), Stream.of(service.prefix()))
                .anyMatch(prefix -> argument.startsWith("--" + prefix + "."));
    }

    /**
     * Determines the effective value of every flag and publishes it.
     *
     * @throws io.myriad.flags.InvalidFlagException for unknown properties of the service and for invalid values
     */
    public Flags resolve() {
        addUpstreamVariables();
        Map<String, FlagLookup.Setting> settings = new FlagLookup(service, environment).find(sources);
        Optional<List<String>> file = service.configFile(flags(settings));
        if (file.isPresent()) {
            PropertySource<?> source = new MapPropertySource("--config-file", properties(file.get()));
            sources.addFirst(source);
            settings = new FlagLookup(service, environment).find(List.of(source));
        }
        Flags flags = flags(settings);
        Map<String, Object> values = flags.values();
        Map<String, Object> effective = new LinkedHashMap<>();
        values.forEach((name, value) -> put(effective, name, value));
        // Next to the source that sets it, a flag has the same precedence as Spring Boot's property would have there.
        settings.forEach((name, setting) -> {
            Object value = values.get(name);
            Map<String, Object> translated = value == null ? Map.of() : service.bootProperties(name, value);
            if (!translated.isEmpty()) {
                sources.addAfter(setting.source(),
                        new MapPropertySource("--" + name + " of " + service.name(), translated));
            }
        });
        sources.addFirst(new MapPropertySource(effectiveSourceName(service.name()), effective));
        return flags;
    }

    private void addUpstreamVariables() {
        if (sources.get(VARIABLES) instanceof MapPropertySource source) {
            Map<String, String> variables = new HashMap<>();
            source.getSource().forEach((name, value) -> variables.put(name, String.valueOf(value)));
            List<String> arguments = service.variables(variables);
            if (!arguments.isEmpty()) {
                sources.addAfter(VARIABLES, new MapPropertySource("upstreamEnvironment", properties(arguments)));
            }
        }
    }

    private Flags flags(Map<String, FlagLookup.Setting> settings) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        settings.forEach((name, setting) -> values.put(name, setting.values()));
        return service.table().with(values);
    }

    private Map<String, Object> properties(List<String> flags) {
        Map<String, Object> properties = new LinkedHashMap<>();
        service.table().parse(flags.toArray(String[]::new)).given()
                .forEach((name, values) -> put(properties, name, values.size() == 1 ? values.getFirst() : values));
        return properties;
    }

    /** Adds a value in Spring's notation, in which the elements of a list are indexed properties. */
    private void put(Map<String, Object> properties, String flag, Object value) {
        String name = service.prefix() + "." + flag;
        if (value instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                properties.put(name + "[" + i + "]", String.valueOf(list.get(i)));
            }
            if (list.isEmpty()) {
                properties.put(name, "");
            }
        } else {
            properties.put(name, value instanceof Duration ? value.toString() : value);
        }
    }
}
