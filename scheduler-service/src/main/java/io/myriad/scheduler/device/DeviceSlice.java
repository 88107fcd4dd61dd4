package io.myriad.scheduler.device;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Quantity;
import io.myriad.scheduler.model.Node;

/** A ResourceSlice, which holds part of a resource pool. Compared by identity. */
public final class DeviceSlice {
    /** Identifies a resource pool. */
    record PoolId(String driver, String pool) {
        @Override
        public String toString() {
            return driver + "/" + pool;
        }
    }

    final String name;
    final PoolId pool;
    final long generation;
    /** The number of slices in this generation of the pool. */
    final long count;
    final DeviceNodeSelection nodes;
    final boolean nodesPerDevice;
    final List<Device> devices;
    final Map<String, Map<String, Quantity>> counterSets;
    /** The name of a counter set that occurs twice in the slice, if any. */
    final String repeatedCounterSet;

    private DeviceSlice(JsonNode slice) {
        JsonNode spec = slice.path("spec");
        this.name = slice.path("metadata").path("name").asString("");
        this.pool = new PoolId(spec.path("driver").asString(""), spec.path("pool").path("name").asString(""));
        this.generation = spec.path("pool").path("generation").asLong(0);
        this.count = spec.path("pool").path("resourceSliceCount").asLong(0);
        this.nodes = DeviceNodeSelection.of(spec);
        this.nodesPerDevice = spec.path("perDeviceNodeSelection").asBoolean(false);
        this.devices = spec.path("devices").valueStream()
                .map(device -> new Device(pool.driver, pool.pool, device)).toList();
        this.counterSets = new LinkedHashMap<>();
        String repeated = "";
        for (JsonNode set : spec.path("sharedCounters")) {
            String setName = set.path("name").asString("");
            if (counterSets.put(setName, Quantities.read(set.path("counters"), true)) != null) {
                repeated = setName;
            }
        }
        this.repeatedCounterSet = repeated;
    }

    public static DeviceSlice read(JsonNode slice) {
        return new DeviceSlice(slice);
    }

    /** Whether any of its devices is available to the node. */
    boolean reaches(Node node) {
        return nodes.isNone()
                ? nodesPerDevice && devices.stream().anyMatch(device -> device.nodes.matches(node))
                : nodes.matches(node);
    }
}
