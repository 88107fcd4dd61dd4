package io.myriad.scheduler.device;

import java.util.LinkedHashMap;
import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Quantity;

/** Operations on maps of named quantities, such as counters and capacities. */
final class Quantities {
    private Quantities() {}

    /** @param wrapped whether each quantity is nested in a {@code value} field */
    static Map<String, Quantity> read(JsonNode object, boolean wrapped) {
        if (object.isEmpty()) {
            return Map.of();
        }
        Map<String, Quantity> amounts = LinkedHashMap.newLinkedHashMap(object.size());
        object.forEachEntry((name, value) -> amounts.put(name,
                Quantity.parse((wrapped ? value.path("value") : value).asString("0"))));
        return amounts;
    }

    /** Adds quantities to the sums. */
    static void add(Map<String, Quantity> sums, Map<String, Quantity> more) {
        more.forEach((name, amount) -> sums.merge(name, amount, Quantity::plus));
    }

    /** Subtracts quantities from the existing sums. */
    static void subtract(Map<String, Quantity> sums, Map<String, Quantity> less) {
        less.forEach((name, amount) -> sums.computeIfPresent(name, (same, sum) -> sum.minus(amount)));
    }
}
