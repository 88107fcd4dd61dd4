package io.myriad.scheduler.model;

import java.util.Map;

/**
 * Requested or allocatable amounts of resources.
 *
 * @param milliCpu CPU in millicores
 * @param scalars all other resources by name (extended resources, huge pages) in whole units, including zero amounts
 */
public record Resources(long milliCpu, long memoryBytes, long ephemeralStorageBytes, Map<String, Long> scalars) {
    /** Zero of every resource. */
    public static final Resources NONE = new Resources(0, 0, 0, Map.of());

    public Resources {
        scalars = Map.copyOf(scalars);
    }

    /** Returns the amount of a resource by its API name. */
    public long of(String name) {
        return switch (name) {
            case "cpu" -> milliCpu;
            case "memory" -> memoryBytes;
            case "ephemeral-storage" -> ephemeralStorageBytes;
            default -> scalars.getOrDefault(name, 0L);
        };
    }
}
