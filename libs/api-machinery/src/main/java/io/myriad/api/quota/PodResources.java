package io.myriad.api.quota;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Quantity;

/**
 * Computes the resource requests and limits of a pod: the sum of its containers, or the requirements of its init
 * containers if they are larger, plus the overhead of its RuntimeClass. Restartable init containers (sidecars) count
 * as containers, and in addition to the init containers after them. Pod-level resources replace the sum. Pure and
 * thread-safe.
 */
public final class PodResources {
    private PodResources() {}

    /** Requests by resource name, from a pod's spec. */
    public static Map<String, Quantity> requests(JsonNode spec) {
        return total(spec, "requests");
    }

    /** Limits by resource name, from a pod's spec. */
    public static Map<String, Quantity> limits(JsonNode spec) {
        return total(spec, "limits");
    }

    /** Whether a resource is supported in pod-level resources. */
    public static boolean ofPods(String name) {
        return name.equals("cpu") || name.equals("memory") || name.startsWith("hugepages-");
    }

    private static Map<String, Quantity> total(JsonNode spec, String list) {
        Map<String, Quantity> running = new TreeMap<>();
        for (JsonNode container : spec.path("containers")) {
            merge(running, container.path("resources").path(list), Quantity::plus);
        }
        Map<String, Quantity> sidecars = new TreeMap<>();
        Map<String, Quantity> starting = new TreeMap<>();
        for (JsonNode container : spec.path("initContainers")) {
            JsonNode asked = container.path("resources").path(list);
            if (container.path("restartPolicy").stringValue("").equals("Always")) {
                merge(running, asked, Quantity::plus);
                merge(sidecars, asked, Quantity::plus);
                sidecars.forEach((name, amount) -> starting.merge(name, amount, PodResources::larger));
            } else {
                Map<String, Quantity> now = new TreeMap<>(sidecars);
                merge(now, asked, Quantity::plus);
                now.forEach((name, amount) -> starting.merge(name, amount, PodResources::larger));
            }
        }
        starting.forEach((name, amount) -> running.merge(name, amount, PodResources::larger));
        spec.path("resources").path(list).forEachEntry((name, amount) -> {
            if (ofPods(name)) {
                running.put(name, Quantity.parse(amount.asString()));
            }
        });
        boolean limits = list.equals("limits");
        spec.path("overhead").forEachEntry((name, amount) -> {
            // Overhead is added only to limits that are set.
            if (!limits || running.containsKey(name)) {
                running.merge(name, Quantity.parse(amount.asString()), Quantity::plus);
            }
        });
        return running;
    }

    private static void merge(Map<String, Quantity> into, JsonNode amounts, BinaryOperator<Quantity> how) {
        amounts.forEachEntry((name, amount) -> into.merge(name, Quantity.parse(amount.asString()), how));
    }

    private static Quantity larger(Quantity one, Quantity other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}
