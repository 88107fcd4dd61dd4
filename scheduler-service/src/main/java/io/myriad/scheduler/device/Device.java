package io.myriad.scheduler.device;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.value.Quantity;
import io.myriad.cel.SelectableDevice;
import io.myriad.model.taint.Taint;

/** A device in a ResourceSlice. Immutable, except for its CEL representation, which is created lazily. */
final class Device {
    /** The amounts that a device consumes from a shared counter set. */
    record Consumption(String counterSet, Map<String, Quantity> counters) {}

    final DeviceId id;
    /** The nodes that can use the device, if its slice has {@code perDeviceNodeSelection}. */
    final DeviceNodeSelection nodes;
    /** Whether an allocation is restricted to the node that it was made for. */
    final boolean bindsToNode;
    /** Whether the device allows multiple allocations. */
    final boolean shared;
    final Map<String, Capacity> capacity;
    final List<Consumption> consumes;
    final List<Taint> taints;
    /** The conditions that its driver must set before pods are bound. */
    final List<String> bindingConditions;
    final List<String> bindingFailureConditions;
    private final JsonNode given;
    private @Nullable SelectableDevice selectable;

    Device(String driver, String pool, JsonNode given) {
        this.given = given;
        this.id = new DeviceId(driver, pool, given.path("name").asString(""));
        this.nodes = DeviceNodeSelection.of(given);
        this.bindsToNode = given.path("bindsToNode").asBoolean(false);
        this.shared = given.path("allowMultipleAllocations").asBoolean(false);
        Map<String, Capacity> all = new LinkedHashMap<>();
        given.path("capacity").forEachEntry((name, value) -> all.put(name, Capacity.of(value)));
        this.capacity = all;
        this.consumes = given.path("consumesCounters").valueStream()
                .map(use -> new Consumption(use.path("counterSet").asString(""),
                        Quantities.read(use.path("counters"), true)))
                .toList();
        this.taints = given.path("taints").valueStream().map(ObjectView::of).map(Taint::of).toList();
        this.bindingConditions = strings(given.path("bindingConditions"));
        this.bindingFailureConditions = strings(given.path("bindingFailureConditions"));
    }

    static List<String> strings(JsonNode list) {
        return list.valueStream().map(value -> value.asString("")).toList();
    }

    /** @throws IllegalArgumentException if an attribute is invalid */
    SelectableDevice selectable() {
        if (selectable == null) {
            selectable = SelectableDevice.of(id.driver(), given);
        }
        return selectable;
    }

    /** Returns the attribute with this fully qualified name, or null. The slice may omit the driver's domain. */
    @Nullable
    JsonNode attribute(String qualifiedName) {
        JsonNode exact = given.path("attributes").get(qualifiedName);
        int slash = qualifiedName.indexOf('/');
        return exact != null || slash < 0 || !qualifiedName.substring(0, slash).equals(id.driver())
                ? exact
                : given.path("attributes").get(qualifiedName.substring(slash + 1));
    }
}
