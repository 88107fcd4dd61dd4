package io.myriad.starter.flags;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import io.myriad.flags.Flag;
import io.myriad.flags.InvalidFlagException;

/** Finds the flags of a service in property sources, with Spring Boot's relaxed names and placeholders. */
final class FlagLookup {
    /** The values of a flag, and the name of the property source that has them. */
    record Setting(List<String> values, String source) {}

    private final ServiceFlags service;
    private final ConfigurationPropertyName prefix;
    private final PlaceholdersResolver placeholders;

    FlagLookup(ServiceFlags service, Environment environment) {
        this.service = service;
        this.prefix = ConfigurationPropertyName.of(service.prefix());
        this.placeholders = new PropertySourcesPlaceholdersResolver(environment);
    }

    /** Returns the flags that are set, by name; the first source that sets a flag wins. */
    Map<String, Setting> find(Iterable<PropertySource<?>> sources) {
        Map<String, Setting> settings = new LinkedHashMap<>();
        for (PropertySource<?> source : sources) {
            ConfigurationPropertySource properties = ConfigurationPropertySource.from(source);
            if (properties == null || properties.containsDescendantOf(prefix) == ConfigurationPropertyState.ABSENT) {
                continue;
            }
            // Unrelated variables may share the prefix, such as MYRIAD_STORE_SERVICE_HOST in a pod.
            if (!(source instanceof SystemEnvironmentPropertySource)
                    && properties instanceof IterableConfigurationPropertySource iterable) {
                rejectUnknown(iterable);
            }
            for (Flag flag : service.table().flags()) {
                List<String> values = values(properties, flag);
                if (!values.isEmpty()) {
                    settings.putIfAbsent(flag.target(), new Setting(values, source.getName()));
                }
            }
        }
        return settings;
    }

    private void rejectUnknown(IterableConfigurationPropertySource source) {
        Set<String> known = service.table().flags().stream().map(flag -> flag.name().replace("-", ""))
                .collect(Collectors.toSet());
        int at = prefix.getNumberOfElements();
        for (ConfigurationPropertyName name : source.filter(prefix::isAncestorOf)) {
            int extra = name.getNumberOfElements() - at - 1;
            if (!known.contains(name.getElement(at, ConfigurationPropertyName.Form.UNIFORM)) || extra > 1
                    || (extra == 1 && !name.isNumericIndex(at + 1))) {
                ConfigurationProperty property = source.getConfigurationProperty(name);
                throw new InvalidFlagException("unknown property " + name
                        + (property == null ? "" : " in " + property.getOrigin()) + ": the properties below " + prefix
                        + " are named like the flags (see --help), with a value or a list of values");
            }
        }
    }

    private List<String> values(ConfigurationPropertySource source, Flag flag) {
        ConfigurationPropertyName name = prefix.append(flag.name());
        String single = value(source, name);
        if (single != null) {
            return List.of(single);
        }
        List<String> elements = new ArrayList<>();
        for (String next = value(source, name.append("[0]")); next != null; next = value(source,
                name.append("[" + elements.size() + "]"))) {
            elements.add(next);
        }
        return elements.isEmpty() || flag.isList() ? elements : List.of(String.join(",", elements));
    }

    private @Nullable String value(ConfigurationPropertySource source, ConfigurationPropertyName name) {
        ConfigurationProperty property = source.getConfigurationProperty(name);
        return property == null || ServiceLinks.isLink(property)
                ? null
                : String.valueOf(placeholders.resolvePlaceholders(property.getValue()));
    }
}
