package io.myriad.scheduler.device;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.model.taint.Taint;

/**
 * A DeviceTaintRule, which taints the selected devices.
 *
 * @param driver the devices' driver, or null for any
 * @param pool their pool, or null for any
 * @param device their name, or null for any
 */
public record DeviceTaintRule(@Nullable String driver, @Nullable String pool, @Nullable String device,
        Taint taint) {
    /** Reads a rule. Returns null if it has no device selector, and so selects nothing. */
    public static @Nullable DeviceTaintRule read(JsonNode rule) {
        JsonNode selector = rule.path("spec").path("deviceSelector");
        return selector.isMissingNode()
                ? null
                : new DeviceTaintRule(text(selector, "driver"), text(selector, "pool"), text(selector, "device"),
                        Taint.of(ObjectView.of(rule.path("spec").path("taint"))));
    }

    private static @Nullable String text(JsonNode object, String field) {
        return object.has(field) ? object.path(field).asString() : null;
    }

    boolean selects(DeviceId id) {
        return (driver == null || driver.equals(id.driver())) && (pool == null || pool.equals(id.pool()))
                && (device == null || device.equals(id.name()));
    }
}
