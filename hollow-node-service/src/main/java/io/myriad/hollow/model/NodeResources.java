package io.myriad.hollow.model;

import java.util.HashMap;
import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Quantity;

/**
 * The capacity and the allocatable resources of a Node.
 *
 * @param amounts the allocatable resources as numbers: millicores for {@code cpu}, otherwise whole units
 */
public record NodeResources(Map<String, Quantity> capacity, Map<String, Quantity> allocatable,
        Map<String, Long> amounts) {
    private static NodeResources of(Map<String, Quantity> capacity, Map<String, Quantity> allocatable) {
        Map<String, Long> amounts = new HashMap<>();
        allocatable.forEach((name, amount) -> amounts.put(name,
                name.equals("cpu") ? amount.milliValue() : amount.value()));
        return new NodeResources(Map.copyOf(capacity), Map.copyOf(allocatable), Map.copyOf(amounts));
    }

    /** Reads the resources from a Node's status. */
    public static NodeResources of(JsonNode node) {
        JsonNode status = node.path("status");
        return of(quantities(status.path("capacity")), quantities(status.path("allocatable")));
    }

    private static Map<String, Quantity> quantities(JsonNode list) {
        Map<String, Quantity> quantities = new HashMap<>();
        list.forEachEntry((name, amount) -> quantities.put(name, Quantity.parse(amount.asString("0"))));
        return quantities;
    }

    /**
     * Returns the resources that the kubelet reports. Missing ones are filled in, and a change of the capacity is
     * applied to the allocatable amount unless that has changed too.
     *
     * @param previous the Node's resources when they last needed no correction
     * @param defaults the capacity of a node that names none
     */
    public NodeResources completed(NodeResources previous, Map<String, Quantity> defaults) {
        Map<String, Quantity> total = new HashMap<>(capacity.isEmpty() ? allocatable : capacity);
        Map<String, Quantity> free = new HashMap<>(allocatable);
        defaults.forEach((name, amount) -> total.putIfAbsent(name, allocatable.getOrDefault(name, amount)));
        previous.capacity.forEach((name, before) -> {
            Quantity now = total.get(name);
            Quantity wasFree = previous.allocatable.get(name);
            if (now == null) {
                free.remove(name);
            } else if (!now.equals(before) && wasFree != null && wasFree.equals(free.get(name))) {
                Quantity reserved = before.minus(wasFree);
                Quantity left = reserved.signum() > 0 ? now.minus(reserved) : now;
                free.put(name, left.signum() < 0 ? Quantity.ZERO : left);
            }
        });
        total.forEach(free::putIfAbsent);
        return total.equals(capacity) && free.equals(allocatable) ? this : of(total, free);
    }
}
