package io.myriad.controller.devicetainteviction;

import java.time.Instant;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.value.Timestamps;
import io.myriad.controller.model.Conditions;
import io.myriad.model.taint.Taint;

/**
 * The cached fields of a DeviceTaintRule.
 *
 * @param selector the device selector; an unset field matches all devices, and a missing selector none
 * @param taint the taint, whose effect need not be NoExecute
 * @param reported when its condition was last written, or null if not for this generation
 */
record TaintRule(String name, String uid, long generation, JsonNode selector, Taint taint,
        @Nullable Instant reported) {
    static final String CONDITION = "EvictionInProgress";

    static TaintRule of(JsonNode object) {
        JsonNode metadata = object.path("metadata");
        long generation = metadata.path("generation").asLong(0);
        JsonNode condition = Conditions.find(object.path("status"), CONDITION);
        Instant reported = condition != null && condition.path("observedGeneration").asLong(0) == generation
                ? Timestamps.parse(condition.path("lastTransitionTime").asString(""))
                : null;
        return new TaintRule(metadata.path("name").asString(""), metadata.path("uid").asString(""), generation,
                object.path("spec").path("deviceSelector"), Taint.of(ObjectView.of(object.path("spec").path("taint"))),
                reported);
    }

    boolean evicts() {
        return taint.effect() == Taint.Effect.NO_EXECUTE;
    }

    /** Returns this rule with the effect NoExecute, for a dry run. */
    TaintRule evicting() {
        return new TaintRule(name, uid, generation, selector,
                new Taint(taint.key(), taint.value(), Taint.Effect.NO_EXECUTE, taint.timeAdded()), reported);
    }

    boolean selects(AllocatedClaim.Device device) {
        int slash = device.pool().indexOf('/');
        return selector.isObject() && matches("driver", device.pool().substring(0, slash))
                && matches("pool", device.pool().substring(slash + 1)) && matches("device", device.name());
    }

    private boolean matches(String field, String value) {
        return !selector.has(field) || selector.path(field).asString("").equals(value);
    }
}
