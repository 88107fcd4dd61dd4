package io.myriad.model.simulation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Quantity;

/**
 * The resource usage of a simulated pod, which has no containers to measure: the value of the pod's annotation, or else
 * half of its requests.
 */
public enum SimulatedUsage {
    CPU("cpu", "myriad.io/cpu", Quantity.parse("1m")), MEMORY("memory", "myriad.io/memory", Quantity.parse("10Mi"));

    /** The annotation that restricts the other behavior annotations to one container. */
    private static final String CONTAINER = "myriad.io/container";

    private final String resource;
    private final String annotation;
    private final Quantity unrequested;

    SimulatedUsage(String resource, String annotation, Quantity unrequested) {
        this.resource = resource;
        this.annotation = annotation;
        this.unrequested = unrequested;
    }

    /** One of {@code parts} equal shares of a usage. */
    public record Share(QuantityWave whole, int parts) {
        private static Share of(Quantity whole, int parts) {
            return new Share(new QuantityWave(whole, whole, 1), parts);
        }

        /** Returns the usage at a point in time. */
        public Quantity at(Instant time) {
            Quantity now = whole.at(time);
            return now.format() == Quantity.Format.BINARY_SI
                    ? Quantity.of(now.value() / parts, now.format())
                    : Quantity.ofMilli(now.milliValue() / parts, now.format());
        }

        /** Returns the cumulative usage between two times, in the quantity's unit times seconds. */
        public double sum(Instant from, Instant to) {
            return whole.sum(from, to) / parts;
        }
    }

    /** Returns the resource name, such as {@code cpu}. */
    public String resource() {
        return resource;
    }

    /**
     * Returns the usage of each container, in the order of the pod's spec. An annotated usage is split evenly, unless
     * {@link #CONTAINER} names a single container.
     */
    public List<Share> ofContainers(JsonNode pod) {
        JsonNode containers = pod.path("spec").path("containers");
        JsonNode annotations = pod.path("metadata").path("annotations");
        String single = annotations.path(CONTAINER).asString("");
        QuantityWave said = parse(annotations.path(annotation));
        List<Share> usage = new ArrayList<>();
        for (JsonNode container : containers) {
            QuantityWave requested = parse(container.path("resources").path("requests").path(resource));
            if (said != null && (single.isEmpty() || container.path("name").asString("").equals(single))) {
                usage.add(new Share(said, single.isEmpty() ? containers.size() : 1));
            } else {
                usage.add(requested != null ? new Share(requested, 2) : Share.of(unrequested, 1));
            }
        }
        return usage;
    }

    /** Returns the usage of a node at a point in time: a small base load plus that of its running pods. */
    public Quantity ofNode(List<? extends JsonNode> pods, Instant time) {
        Quantity sum = unrequested;
        for (JsonNode pod : pods) {
            for (Share used : isRunning(pod) ? ofContainers(pod) : List.<Share>of()) {
                sum = sum.plus(used.at(time));
            }
        }
        return sum;
    }

    /** Whether a pod is running and therefore uses resources. */
    public static boolean isRunning(JsonNode pod) {
        return pod.path("status").path("phase").asString("").equals("Running");
    }

    private static @Nullable QuantityWave parse(JsonNode text) {
        try {
            return text.isString() ? QuantityWave.parse(text.asString()) : null;
        } catch (IllegalArgumentException invalid) {
            return null;
        }
    }
}
