package io.myriad.controller.devicetainteviction;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.control.informer.Index;
import io.myriad.model.taint.Taint;

/**
 * The cached fields of a ResourceSlice.
 *
 * @param pool its driver and pool, separated by a slash
 * @param generation the pool generation; only slices with the highest one are used
 * @param taints the NoExecute taints by device name
 */
record PoolSlice(String pool, long generation, Map<String, List<Taint>> taints) {
    static final Index<PoolSlice> BY_POOL = new Index<>("pool", (key, slice) -> List.of(slice.pool));

    static PoolSlice of(JsonNode slice) {
        JsonNode spec = slice.path("spec");
        Map<String, List<Taint>> taints = new HashMap<>();
        for (JsonNode device : spec.path("devices")) {
            for (JsonNode one : device.path("taints")) {
                Taint taint = Taint.of(ObjectView.of(one));
                if (taint.effect() == Taint.Effect.NO_EXECUTE) {
                    taints.computeIfAbsent(device.path("name").asString(""), any -> new ArrayList<>()).add(taint);
                }
            }
        }
        return new PoolSlice(spec.path("driver").asString("") + "/" + spec.path("pool").path("name").asString(""),
                spec.path("pool").path("generation").asLong(0), Map.copyOf(taints));
    }

    /** Returns a device's taints from the current slices of its pool. */
    static List<Taint> taints(Collection<PoolSlice> pool, String device) {
        long newest = pool.stream().mapToLong(PoolSlice::generation).max().orElse(0);
        return pool.stream().filter(slice -> slice.generation == newest)
                .flatMap(slice -> slice.taints.getOrDefault(device, List.of()).stream()).toList();
    }
}
