package io.myriad.model.pool;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import io.myriad.api.value.Quantity;

/**
 * Finds sizes of nodes that are valid, but probably have a wrong or missing unit. They are warnings rather than errors,
 * since a test may want such a node, and existing clusters have to start.
 */
public final class NodeSizes {
    private static final Quantity CPU_MIN = Quantity.parse("100m");
    private static final Quantity CPU_MAX = Quantity.parse("999");
    private static final Quantity BYTES_MIN = Quantity.parse("128Mi");
    private static final Quantity MEMORY_MAX = Quantity.parse("32Ti");
    private static final Quantity GPUS_MAX = Quantity.parse("1024");
    private static final String HUGE_PAGES = "hugepages-";

    private NodeSizes() {}

    /** Returns the resources of a pool's nodes: its own, and for the others the simulator's defaults. */
    public static Map<String, String> resources(NodePool pool, Map<String, String> defaults) {
        Map<String, String> resources = new TreeMap<>(defaults);
        resources.putAll(pool.template().resources());
        return resources;
    }

    /** Returns a message for each implausible quantity among the pools' {@link #resources} and devices. */
    public static List<String> warnings(List<NodePool> pools, Map<String, String> defaults) {
        List<String> warnings = new ArrayList<>();
        for (NodePool pool : pools) {
            String ofPool = " of pool '" + pool.name() + "' has ";
            resources(pool, defaults).forEach((name, text) -> problem(name, Quantity.parse(text))
                    .ifPresent(problem -> warnings.add("each node" + ofPool + problem)));
            for (Devices devices : pool.template().devices()) {
                problem("memory", Quantity.parse(devices.capacity().getOrDefault("memory", "0")))
                        .ifPresent(problem -> warnings.add("each device '" + devices.name() + "'" + ofPool + problem));
            }
        }
        return warnings;
    }

    private static Optional<String> problem(String name, Quantity quantity) {
        if (quantity.isZero()) {
            return Optional.empty();
        }
        String amount = quantity.amount().stripTrailingZeros().toPlainString();
        if (name.equals("cpu") && (quantity.compareTo(CPU_MIN) < 0 || quantity.compareTo(CPU_MAX) > 0)) {
            return Optional.of(amount + " cores of cpu; check the unit: four cores are 4 or 4000m");
        }
        if (name.equals("memory") && quantity.compareTo(MEMORY_MAX) > 0) {
            return Optional.of(quantity.canonical() + " of memory; check the unit, as in 512Mi or 16Gi");
        }
        if (name.endsWith("/gpu") && quantity.compareTo(GPUS_MAX) > 0) {
            return Optional.of(amount + " of " + name + "; this resource is the number of GPUs, not their memory");
        }
        return quantity.compareTo(fewestBytes(name)) < 0
                ? Optional.of("only " + amount + " bytes of " + name + "; check the unit, as in 512Mi or 16Gi")
                : Optional.empty();
    }

    private static Quantity fewestBytes(String name) {
        if (name.startsWith(HUGE_PAGES) && !name.contains("/")) {
            return Quantity.parse(name.substring(HUGE_PAGES.length()));
        }
        return name.equals("memory") || name.equals("ephemeral-storage") ? BYTES_MIN : Quantity.ZERO;
    }
}
