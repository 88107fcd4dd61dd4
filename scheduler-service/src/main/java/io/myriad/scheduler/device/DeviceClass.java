package io.myriad.scheduler.device;

import java.util.List;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Timestamps;

/**
 * The cached fields of a DeviceClass.
 *
 * @param selectors the CEL expressions that its devices must satisfy
 * @param config the configuration for claims that use it
 * @param resource its {@code extendedResourceName}, or empty
 * @param createdMillis its creation time
 */
public record DeviceClass(String name, List<String> selectors, JsonNode config, String resource, long createdMillis) {
    public static DeviceClass read(JsonNode deviceClass) {
        JsonNode spec = deviceClass.path("spec");
        JsonNode created = deviceClass.path("metadata").path("creationTimestamp");
        return new DeviceClass(deviceClass.path("metadata").path("name").asString(""),
                DeviceClaim.selectors(spec.path("selectors")), spec.path("config"),
                spec.path("extendedResourceName").asString(""),
                created.isString() ? Timestamps.parse(created.asString()).toEpochMilli() : 0);
    }
}
