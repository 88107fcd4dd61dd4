package io.myriad.scheduler.device;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.myriad.api.value.Quantity;
import io.myriad.scheduler.model.Node;

/**
 * A resource pool, as seen from one node.
 *
 * @param state whether its devices can be allocated
 * @param slices the slices with devices for the node, in allocation order
 * @param others the slices with devices for other nodes
 * @param counters the shared counters by counter set
 */
record Pool(DeviceSlice.PoolId id, State state, List<DeviceSlice> slices, List<DeviceSlice> others,
        Map<String, Map<String, Quantity>> counters) {
    /** Whether the devices of a pool can be allocated. */
    enum State {
        USABLE,
        /** The driver has not published all slices yet. */
        INCOMPLETE,
        /** The slices are inconsistent. */
        INVALID
    }

    private static final Comparator<Pool> ORDER = Comparator.comparing(Pool::hasConditions)
            .thenComparing(pool -> pool.id.driver()).thenComparing(pool -> pool.id.pool());

    /**
     * Returns the pools with devices for a node, in allocation order. Pools with binding conditions come last.
     *
     * @param known a cache of pools by their slices, which many nodes share; new pools are added to it
     */
    static List<Pool> of(Node node, Slices slices, Map<List<DeviceSlice>, Pool> known) {
        Map<DeviceSlice.PoolId, List<DeviceSlice>> newest = new LinkedHashMap<>();
        for (DeviceSlice slice : slices.of(node.name())) {
            if (slice.reaches(node)) {
                List<DeviceSlice> same = newest.computeIfAbsent(slice.pool, any -> new ArrayList<>());
                if (!same.isEmpty() && slice.generation > same.getFirst().generation) {
                    same.clear();
                }
                if (same.isEmpty() || slice.generation == same.getFirst().generation) {
                    same.add(slice);
                }
            }
        }
        List<Pool> pools = new ArrayList<>(newest.size());
        newest.forEach((id, found) -> {
            DeviceSlice any = found.getFirst();
            Collection<DeviceSlice> all = found.size() == any.count ? found : slices.of(id);
            // A newer generation without devices for this node makes these devices obsolete.
            if (all.stream().noneMatch(slice -> slice.generation > any.generation)) {
                List<DeviceSlice> current = all.stream().filter(slice -> slice.generation == any.generation).toList();
                pools.add(current.size() == any.count
                        ? known.computeIfAbsent(found, some -> of(id, some, current))
                        : new Pool(id, State.INCOMPLETE, List.of(), List.of(), Map.of()));
            }
        });
        pools.sort(ORDER);
        return pools;
    }

    private static Pool of(DeviceSlice.PoolId id, List<DeviceSlice> found, List<DeviceSlice> all) {
        List<DeviceSlice> here = found.stream().filter(slice -> slice.counterSets.isEmpty())
                .sorted(Comparator.comparing((DeviceSlice slice) -> slice.name)).toList();
        List<DeviceSlice> others = all.stream().filter(slice -> slice.counterSets.isEmpty() && !found.contains(slice))
                .toList();
        Map<String, Map<String, Quantity>> counters = new HashMap<>();
        boolean valid = areNamesUnique(here);
        for (DeviceSlice slice : all) {
            valid &= slice.repeatedCounterSet.isEmpty();
            for (Map.Entry<String, Map<String, Quantity>> set : slice.counterSets.entrySet()) {
                valid &= counters.put(set.getKey(), set.getValue()) == null;
            }
        }
        valid = valid && Stream.of(here, others).flatMap(List::stream).flatMap(slice -> slice.devices.stream())
                .flatMap(device -> device.consumes.stream()).allMatch(use -> counters
                        .getOrDefault(use.counterSet(), Map.of()).keySet().containsAll(use.counters().keySet())
                        && counters.containsKey(use.counterSet()));
        return valid
                ? new Pool(id, State.USABLE, here, others, counters)
                : new Pool(id, State.INVALID, List.of(), List.of(), Map.of());
    }

    private static boolean areNamesUnique(List<DeviceSlice> slices) {
        Set<String> names = new HashSet<>();
        return slices.stream().flatMap(slice -> slice.devices.stream()).allMatch(device -> names.add(device.id.name()));
    }

    private boolean hasConditions() {
        return slices.stream().flatMap(slice -> slice.devices.stream())
                .anyMatch(device -> !device.bindingConditions.isEmpty());
    }
}
