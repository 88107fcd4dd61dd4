package io.myriad.cel;

import java.util.HashMap;
import java.util.Map;

import dev.cel.runtime.CelEvaluationException;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Quantity;

/** A device of a ResourceSlice as selectors see it. Immutable. */
public final class SelectableDevice {
    private final Map<String, Object> variables;

    private SelectableDevice(Map<String, Object> variables) {
        this.variables = variables;
    }

    /**
     * Converts a device.
     *
     * @param driver the driver name, which is the default domain of attributes and capacities
     * @param device an element of {@code spec.devices} in {@code resource.k8s.io/v1}
     * @throws IllegalArgumentException if an attribute has an unknown type or an invalid version
     */
    public static SelectableDevice of(String driver, JsonNode device) {
        Domains attributes = new Domains();
        device.path("attributes").forEachEntry((name, value) -> attributes.add(driver, name, attribute(name, value)));
        Domains capacity = new Domains();
        device.path("capacity").forEachEntry((name, value) -> capacity.add(driver, name,
                Quantity.parse(value.path("value").asString("0"))));
        return new SelectableDevice(Map.of("device", Map.of("driver", driver, "allowMultipleAllocations",
                device.path("allowMultipleAllocations").asBoolean(false), "attributes", attributes, "capacity",
                capacity)));
    }

    private static Object attribute(String name, JsonNode value) {
        if (value.has("int")) {
            return value.path("int").asLong();
        }
        if (value.has("bool")) {
            return value.path("bool").asBoolean();
        }
        if (value.has("string")) {
            return value.path("string").asString();
        }
        if (!value.has("version")) {
            throw new IllegalArgumentException("attribute " + name + ": unsupported attribute value");
        }
        try {
            return SemanticVersion.parse(value.path("version").asString());
        } catch (CelEvaluationException e) {
            throw new IllegalArgumentException(
                    "attribute " + name + ": parse semantic version: " + e.getMessage(), e);
        }
    }

    Map<String, Object> variables() {
        return variables;
    }

    /** Attributes or capacities by domain and name. Looking up an unknown domain returns an empty map. */
    static final class Domains extends HashMap<String, Map<String, Object>> {
        private static final long serialVersionUID = 1;

        private void add(String driver, String name, Object value) {
            int slash = name.indexOf('/');
            computeIfAbsent(slash < 0 ? driver : name.substring(0, slash), any -> new HashMap<>())
                    .put(name.substring(slash + 1), value);
        }

        @Override
        public Map<String, Object> get(Object domain) {
            return getOrDefault(domain, Map.of());
        }
    }
}
