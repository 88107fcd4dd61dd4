package io.myriad.scheduler.device;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.NodeRequirement;
import io.myriad.api.value.Quantity;
import io.myriad.api.value.Timestamps;

/**
 * The allocation result of a claim.
 *
 * @param nodes the nodes from which the devices are available
 * @param sinceMillis the allocation time in epoch milliseconds, or 0 if unknown
 */
public record Allocation(List<Result> results, NodeRequirement nodes, long sinceMillis) {
    /**
     * One allocated device.
     *
     * @param request the request that it satisfies, or {@code request/subrequest}
     * @param adminAccess whether it is allocated for admin access, which does not exclude other claims
     * @param shared whether the claim has only a share of it
     * @param consumed the capacity consumed by that share
     * @param conditions its binding conditions, which must be true before pods are bound
     * @param failures its binding failure conditions
     */
    public record Result(String request, DeviceId device, boolean adminAccess, boolean shared,
            Map<String, Quantity> consumed, List<String> conditions, List<String> failures) {}

    /** Reads {@code status.allocation}. */
    static Allocation read(JsonNode allocation) {
        JsonNode selector = allocation.path("nodeSelector");
        JsonNode since = allocation.path("allocationTimestamp");
        return new Allocation(allocation.path("devices").path("results").valueStream()
                .map(result -> new Result(result.path("request").asString(""), device(result),
                        result.path("adminAccess").asBoolean(false), result.has("shareID"),
                        Quantities.read(result.path("consumedCapacity"), false),
                        Device.strings(result.path("bindingConditions")),
                        Device.strings(result.path("bindingFailureConditions"))))
                .toList(),
                selector.isMissingNode()
                        ? NodeRequirement.NONE
                        : NodeRequirement.of(LabelSelector.everything(), selector),
                since.isString() ? Timestamps.parse(since.asString()).toEpochMilli() : 0);
    }

    private static DeviceId device(JsonNode result) {
        return new DeviceId(result.path("driver").asString(""), result.path("pool").asString(""),
                result.path("device").asString(""));
    }

    /** Reads the types of each device's true conditions from {@code status.devices}. */
    static Map<DeviceId, List<String>> conditions(JsonNode devices) {
        if (devices.isEmpty()) {
            return Map.of();
        }
        Map<DeviceId, List<String>> conditions = new HashMap<>();
        for (JsonNode device : devices) {
            conditions.put(device(device), device.path("conditions").valueStream()
                    .filter(condition -> condition.path("status").asString("").equals("True"))
                    .map(condition -> condition.path("type").asString("")).toList());
        }
        return conditions;
    }
}
