package io.myriad.apiserver.registry.conversion;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.kind.strategy.Strategy;

/**
 * Claims, their templates and slices of {@code resource.k8s.io/v1beta1}. In it a request for devices has the fields that
 * the stored version puts into {@code exactly}, and those of a device are in {@code basic}. Changes its arguments.
 */
final class DeviceConversion implements Conversion {
    private static final String EXACTLY = "exactly";
    private static final String BASIC = "basic";
    private static final String NAME = "name";
    private static final String CLASS = "deviceClassName";
    private static final String ALTERNATIVES = "firstAvailable";

    @Override
    public ObjectNode toServed(ObjectNode stored) {
        JsonNode spec = stored.path("spec");
        for (JsonNode request : requests(spec)) {
            if (request instanceof ObjectNode object) {
                if (object.remove(EXACTLY) instanceof ObjectNode exactly) {
                    object.setAll(exactly);
                } else {
                    object.put(CLASS, "");
                }
            }
        }
        for (JsonNode device : devices(spec)) {
            if (device instanceof ObjectNode object) {
                object.set(BASIC, takeAllBut(object, List.of(NAME)));
            }
        }
        return stored;
    }

    @Override
    public ObjectNode toStored(ObjectNode served) {
        JsonNode spec = served.path("spec");
        for (JsonNode request : requests(spec)) {
            if (request instanceof ObjectNode object) {
                ObjectNode exactly = takeAllBut(object, List.of(NAME, ALTERNATIVES));
                if (exactly.path(CLASS).asString("").isEmpty()) {
                    exactly.remove(CLASS);
                }
                if (!exactly.isEmpty()) {
                    object.set(EXACTLY, exactly);
                }
            }
        }
        for (JsonNode device : devices(spec)) {
            if (device instanceof ObjectNode object && object.remove(BASIC) instanceof ObjectNode basic) {
                object.setAll(basic);
            }
        }
        return served;
    }

    @Override
    public Strategy strategy(Strategy stored) {
        return new StoredVersionStrategy(stored, this);
    }

    /** Those of a claim, or of the claim in a template. */
    private static JsonNode requests(JsonNode spec) {
        JsonNode claim = spec.has("spec") ? spec.path("spec") : spec;
        return claim.path("devices").path("requests");
    }

    /** Those of a slice; a claim has an object with this name. */
    private static Iterable<JsonNode> devices(JsonNode spec) {
        return spec.path("devices").isArray() ? spec.path("devices") : List.of();
    }

    private static ObjectNode takeAllBut(ObjectNode object, List<String> kept) {
        ObjectNode taken = JsonNodeFactory.instance.objectNode();
        for (String name : List.copyOf(object.propertyNames())) {
            if (!kept.contains(name)) {
                taken.set(name, object.remove(name));
            }
        }
        return taken;
    }
}
