package io.myriad.scheduler.device;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/** The cluster's ResourceSlices, indexed by node and by pool. */
final class Slices {
    private static final String SHARED = "";

    private final Map<String, DeviceSlice> byName = new HashMap<>();
    private final Map<String, Map<String, DeviceSlice>> byNode = new HashMap<>();
    private final Map<DeviceSlice.PoolId, Map<String, DeviceSlice>> byPool = new HashMap<>();

    /** Adds or updates a slice, or removes it if null. */
    void set(String name, @Nullable DeviceSlice slice) {
        DeviceSlice before = slice == null ? byName.remove(name) : byName.put(name, slice);
        if (before != null) {
            remove(byNode, before.nodes.name(), name);
            remove(byPool, before.pool, name);
        }
        if (slice != null) {
            byNode.computeIfAbsent(slice.nodes.name(), any -> new LinkedHashMap<>()).put(name, slice);
            byPool.computeIfAbsent(slice.pool, any -> new LinkedHashMap<>()).put(name, slice);
        }
    }

    private static <K> void remove(Map<K, Map<String, DeviceSlice>> index, K key, String name) {
        index.computeIfPresent(key, (same, some) -> {
            some.remove(name);
            return some.isEmpty() ? null : some;
        });
    }

    /** Returns the slices that may have devices for a node: its own, and those not tied to a single node. */
    List<DeviceSlice> of(String node) {
        List<DeviceSlice> slices = new ArrayList<>(byNode.getOrDefault(node, Map.of()).values());
        slices.addAll(byNode.getOrDefault(SHARED, Map.of()).values());
        return slices;
    }

    Collection<DeviceSlice> of(DeviceSlice.PoolId pool) {
        return byPool.getOrDefault(pool, Map.of()).values();
    }
}
