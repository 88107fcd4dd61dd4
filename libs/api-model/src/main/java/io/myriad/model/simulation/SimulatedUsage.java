package io.myriad.model.simulation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import io.myriad.api.value.Quantity;

/**
 * The resource usage of a simulated pod, which has no containers to measure: the value of the pod's annotation, or else
 * half of its requests.
 */
public enum SimulatedUsage {
    CPU("cpu", "myriad.io/cpu", Quantity.parse("1m")), MEMORY("memory", "myriad.io/memory", Quantity.parse("10Mi"));

    /**
     * A query parameter for lists of pod metrics, which metrics-server ignores. With it, a list whose values do not depend
     * on time has a resource version. If the parameter is that version, the response is only {@link #UNCHANGED_AT}.
     */
    public static final String UNLESS_VERSION = "myriad-unless-version";
    /** The field with the timestamp for which the values of the previous list hold too. */
    public static final String UNCHANGED_AT = "unchangedAt";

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

    /**
     * A container's usage: one of {@code parts} equal shares of a whole.
     *
     * @param limit the limit that caps the usage, or null
     */
    public record Share(String container, QuantityWave whole, int parts, @Nullable Quantity limit) {
        /** Returns the usage at a point in time. */
        public Quantity at(Instant time) {
            Quantity now = whole.at(time);
            Quantity share = now.format() == Quantity.Format.BINARY_SI
                    ? Quantity.of(now.value() / parts, now.format())
                    : Quantity.ofMilli(now.milliValue() / parts, now.format());
            return limit != null && share.compareTo(limit) > 0 ? limit : share;
        }

        /** Returns the cumulative usage between two times, in the quantity's unit times seconds. */
        public double sum(Instant from, Instant to) {
            return whole.sum(from, to) / parts - denied(from, to);
        }

        /** Returns the cumulative usage between two times that the limit prevents. */
        public double denied(Instant from, Instant to) {
            return limit == null ? 0 : whole.sumAbove(limit.milliValue() / 1e3 * parts, from, to) / parts;
        }

        /** Returns for how many seconds between two times the limit throttles the usage. */
        public double secondsThrottled(Instant from, Instant to) {
            return limit == null ? 0 : whole.secondsAbove(limit.milliValue() / 1e3 * parts, from, to);
        }
    }

    /** Returns the resource name, such as {@code cpu}. */
    public String resource() {
        return resource;
    }

    /**
     * Returns the usage of each regular container, in the order of the pod's spec, followed by that of each sidecar. An
     * annotated usage is split evenly between the regular containers, unless {@link #CONTAINER} names a single one.
     */
    public List<Share> ofContainers(JsonNode pod) {
        JsonNode annotations = pod.path("metadata").path("annotations");
        String single = annotations.path(CONTAINER).asString("");
        QuantityWave said = parse(annotations.path(annotation));
        List<JsonNode> containers = new ArrayList<>(pod.path("spec").path("containers").values());
        int regular = containers.size();
        pod.path("spec").path("initContainers").valueStream()
                .filter(container -> container.path("restartPolicy").asString("").equals("Always"))
                .forEach(containers::add);
        List<Share> usage = new ArrayList<>();
        for (JsonNode container : containers) {
            String name = container.path("name").asString("");
            QuantityWave requested = parse(container.path("resources").path("requests").path(resource));
            if (said != null && single.isEmpty()) {
                usage.add(usage.size() < regular
                        ? new Share(name, said, regular, limit(pod, name, regular))
                        : constant(name, Quantity.ZERO));
            } else if (said != null && name.equals(single)) {
                usage.add(new Share(name, said, 1, limit(pod, name, 1)));
            } else {
                usage.add(new Share(name, requested != null ? requested : QuantityWave.of(unrequested),
                        requested != null ? 2 : 1, limit(pod, name, 1)));
            }
        }
        return usage;
    }

    /** Returns a container's share, or the default usage for one that has none, such as an init container. */
    public Share of(List<Share> shares, String container) {
        return shares.stream().filter(share -> share.container.equals(container)).findFirst()
                .orElseGet(() -> constant(container, unrequested));
    }

    private static Share constant(String container, Quantity usage) {
        return new Share(container, QuantityWave.of(usage), 1, null);
    }

    /** Returns the lower of a container's limit and its part of the pod's, or null if it has neither. */
    private @Nullable Quantity limit(JsonNode pod, String container, int parts) {
        long own = milliValue(resources(pod, container).path("limits").path(resource));
        long shared = milliValue(pod.path("spec").path("resources").path("limits").path(resource)) / parts;
        long limit = own > 0 && shared > 0 ? Math.min(own, shared) : Math.max(own, shared);
        return limit <= 0 ? null : Quantity.ofMilli(limit, unrequested.format());
    }

    private static long milliValue(JsonNode quantity) {
        return quantity.isString() ? Quantity.parse(quantity.asString()).milliValue() : 0;
    }

    /** Returns the resources that are in effect for a container: during a resize, those in its status. */
    public static JsonNode resources(JsonNode pod, String container) {
        for (JsonNode list : List.of(pod.path("status").path("containerStatuses"),
                pod.path("status").path("initContainerStatuses"), pod.path("spec").path("containers"),
                pod.path("spec").path("initContainers"))) {
            for (JsonNode one : list) {
                if (one.path("name").asString("").equals(container) && !one.path("resources").isEmpty()) {
                    return one.path("resources");
                }
            }
        }
        return MissingNode.getInstance();
    }

    /** Returns the base load of a node. */
    public Quantity ofIdleNode() {
        return unrequested;
    }

    /** Returns the usage of a node at a point in time: its base load plus its running pods, up to its capacity. */
    public Quantity ofNode(JsonNode node, List<? extends JsonNode> pods, Instant time) {
        Quantity sum = ofIdleNode();
        for (JsonNode pod : pods) {
            for (Share used : isRunning(pod) ? ofContainers(pod) : List.<Share>of()) {
                sum = sum.plus(used.at(time));
            }
        }
        Quantity capacity = Quantity.parse(node.path("status").path("capacity").path(resource).asString("0"));
        return capacity.signum() > 0 && sum.compareTo(capacity) > 0 ? capacity : sum;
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
