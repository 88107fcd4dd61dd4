package io.myriad.scheduler.device;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Quantity;
import io.myriad.cel.DeviceSelector;
import io.myriad.scheduler.model.Node;

/**
 * Allocates devices for a pod's claims, one node at a time, and caches results that apply to all nodes. Not
 * thread-safe, and valid only while the cluster state is unchanged.
 */
final class Allocator {
    private static final String HINT = ". consider using CEL optional chaining (.? followed by orValue()) or guarding "
            + "the check with has() for optional fields";

    final List<DeviceClaim> claims;
    final Map<String, DeviceClass> classes;
    final Usage usage;
    final List<DeviceTaintRule> taintRules;
    final LongSupplier nanos;
    final RandomGenerator random;
    private final Slices slices;
    private final Selectors selectors;
    private final Map<List<DeviceSlice>, Pool> pools = new HashMap<>();
    private final Map<DeviceClaim.Alternative, Map<Device, Boolean>> selected = new IdentityHashMap<>();
    private final Map<DeviceSlice.PoolId, Map<String, Map<String, Quantity>>> free = new HashMap<>();

    Allocator(List<DeviceClaim> claims, Slices slices, Map<String, DeviceClass> classes, Usage usage,
            List<DeviceTaintRule> taintRules, Selectors selectors, LongSupplier nanos, RandomGenerator random) {
        this.claims = claims;
        this.slices = slices;
        this.classes = classes;
        this.usage = usage;
        this.taintRules = taintRules;
        this.selectors = selectors;
        this.nanos = nanos;
        this.random = random;
    }

    /**
     * Allocates devices that are available to a node.
     *
     * @param timeoutNanos the time limit of the search
     * @return the {@code status.allocation} of each claim, in order; null if the node lacks suitable devices
     * @throws AllocationException if a claim, class or slice is invalid, or on a timeout
     */
    @Nullable
    List<ObjectNode> allocate(Node node, long timeoutNanos) {
        return new Search(this, node, Pool.of(node, slices, pools), nanos.getAsLong() + timeoutNanos).run();
    }

    /** Whether a device matches the request, even if it is on another node or allocated. */
    boolean selects(DeviceClaim claim, DeviceClaim.Alternative asked, Device device) {
        Map<Device, Boolean> known = selected.computeIfAbsent(asked, any -> new IdentityHashMap<>());
        Boolean answer = known.get(device);
        if (answer == null) {
            DeviceClass type = classes.get(asked.className());
            answer = type != null && matches("class " + type.name(), type.selectors(), device)
                    && matches("claim " + claim.key(), asked.selectors(), device);
            known.put(device, answer);
        }
        return answer;
    }

    private boolean matches(String whose, List<String> expressions, Device device) {
        for (int i = 0; i < expressions.size(); i++) {
            DeviceSelector selector = selectors.get(expressions.get(i));
            if (!selector.error().isEmpty()) {
                throw new AllocationException(
                        whose + ": selector #" + i + ": CEL compile error: " + selector.error());
            }
            try {
                if (!selector.matches(device.selectable())) {
                    return false;
                }
            } catch (IllegalStateException | IllegalArgumentException e) {
                String message = String.valueOf(e.getMessage());
                throw new AllocationException(whose + ": selector #" + i + " on device " + device.id
                        + ": CEL runtime error: " + message + (message.contains("no such key:") ? HINT : ""));
            }
        }
        return true;
    }

    /** Returns the remaining shared counters of a pool. Negative amounts count as zero. */
    Map<String, Map<String, Quantity>> free(Pool pool) {
        return free.computeIfAbsent(pool.id(), id -> {
            Map<String, Map<String, Quantity>> left = new HashMap<>();
            pool.counters().forEach((set, counters) -> left.put(set, new HashMap<>(counters)));
            for (List<DeviceSlice> some : List.of(pool.slices(), pool.others())) {
                for (DeviceSlice slice : some) {
                    for (Device device : slice.devices) {
                        if (!device.consumes.isEmpty() && usage.isUsed(device.id)) {
                            device.consumes.forEach(use -> Quantities
                                    .subtract(left.getOrDefault(use.counterSet(), Map.of()), use.counters()));
                        }
                    }
                }
            }
            return left;
        });
    }
}
