package io.myriad.apiserver.registry.conversion;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.kind.strategy.Strategy;

/**
 * Converts ResourceClaims, ResourceClaimTemplates and ResourceSlices to and from {@code resource.k8s.io/v1beta1}, where
 * a request's fields are inline instead of in {@code exactly}, and a device's fields are nested in {@code basic}.
 * Modifies its arguments.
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

    /** Returns the device requests of a claim or claim template. */
    private static JsonNode requests(JsonNode spec) {
        JsonNode claim = spec.has("spec") ? spec.path("spec") : spec;
        return claim.path("devices").path("requests");
    }

    /** Returns the devices of a ResourceSlice. Empty for a claim, whose {@code spec.devices} is not a list. */
    private static Iterable<JsonNode> devices(JsonNode spec) {
        return spec.path("devices").isArray() ? spec.path("devices") : List.of();
    }

    private static ObjectNode takeAllBut(ObjectNode object, List<String> kept) {
        ObjectNode taken = JsonNodes.FACTORY.objectNode();
        for (String name : List.copyOf(object.propertyNames())) {
            if (!kept.contains(name)) {
                taken.set(name, object.remove(name));
            }
        }
        return taken;
    }
}
