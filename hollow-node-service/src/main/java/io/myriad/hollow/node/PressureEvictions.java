package io.myriad.hollow.node;

import java.util.Comparator;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.Quantity;
import io.myriad.hollow.api.EventType;
import io.myriad.hollow.model.Container;
import io.myriad.hollow.pod.NodePods;
import io.myriad.hollow.pod.NodePods.EvictionCandidate;
import io.myriad.hollow.time.TimingWheel;

/**
 * Evicts the pods of a node under memory or disk pressure, one per monitoring interval, in the kubelet's order: first
 * pods that use more than they request, then by ascending priority, then by descending usage above the request.
 * Simulated pressure does not ease, so it ends with only the critical pods left.
 */
final class PressureEvictions {
    /** Lets the node's pressure taint appear first, so that the replacement of the first pod goes elsewhere. */
    private static final long FIRST_MILLIS = 1_000;
    private static final long INTERVAL_MILLIS = 10_000;
    /** The memory usage of a pod without requests, as in its metrics. */
    private static final long UNREQUESTED_MEMORY_BYTES = 10L << 20;
    /** The disk usage of every pod: its logs and writable layers. */
    private static final long DISK_BYTES = 40L << 10;
    /** The kubelet's default hard threshold for {@code memory.available}. */
    private static final long MEMORY_THRESHOLD_BYTES = 100L << 20;
    /** The kubelet's default hard threshold for {@code nodefs.available} is a tenth of the disk. */
    private static final int DISK_THRESHOLD_DIVISOR = 10;
    private static final String MEMORY = "memory";
    private static final String STORAGE = "ephemeral-storage";

    /** A pod with its usage and request of the starved resource, in bytes. */
    private record Ranked(EvictionCandidate pod, long usage, long request) {}

    private static final Comparator<Ranked> ORDER = Comparator.comparing((Ranked one) -> one.usage <= one.request)
            .thenComparingInt(one -> one.pod.spec().priority()).thenComparingLong(one -> one.request - one.usage)
            .thenComparing(one -> one.pod.name());

    private final Kubelet kubelet;
    private final NodePods pods;
    private final TimingWheel wheel;
    /** The starved resource. */
    private final String resource;
    private TimingWheel.Timer timer;
    private boolean announced;

    private PressureEvictions(Kubelet kubelet, NodePods pods, TimingWheel wheel, String resource) {
        this.kubelet = kubelet;
        this.pods = pods;
        this.wheel = wheel;
        this.resource = resource;
        this.timer = wheel.after(FIRST_MILLIS, this::evictOne);
    }

    /**
     * Returns the evictions for a node's health, or null if it has no pressure.
     *
     * @param current the evictions so far, which are stopped unless they are returned
     */
    static @Nullable PressureEvictions follow(@Nullable PressureEvictions current, NodeHealth health, Kubelet kubelet,
            NodePods pods, TimingWheel wheel) {
        String resource = switch (health) {
            case MEMORY_PRESSURE -> MEMORY;
            case DISK_PRESSURE -> STORAGE;
            case HEALTHY, STARTING, NOT_READY -> "";
        };
        if (current != null) {
            if (current.resource.equals(resource)) {
                return current;
            }
            current.stop();
        }
        return resource.isEmpty() ? null : new PressureEvictions(kubelet, pods, wheel, resource);
    }

    void stop() {
        timer.cancel();
    }

    private void evictOne() {
        Ranked victim = pods.evictionCandidates().stream().map(this::ranked).min(ORDER).orElse(null);
        if (victim != null || !announced) {
            announced = true;
            kubelet.event(EventType.WARNING, "EvictionThresholdMet", "Attempting to reclaim " + resource);
        }
        if (victim != null) {
            victim.pod.eviction().accept(message(victim));
        }
        timer = wheel.after(INTERVAL_MILLIS, this::evictOne);
    }

    private Ranked ranked(EvictionCandidate pod) {
        return resource.equals(MEMORY)
                ? new Ranked(pod, pod.memoryUsage() > 0 ? pod.memoryUsage() : UNREQUESTED_MEMORY_BYTES,
                        pod.spec().requested(MEMORY))
                : new Ranked(pod, DISK_BYTES, pod.spec().requested(STORAGE));
    }

    private String message(Ranked victim) {
        long threshold = resource.equals(MEMORY)
                ? MEMORY_THRESHOLD_BYTES
                : pods.view().allocatable().getOrDefault(STORAGE, 0L) / DISK_THRESHOLD_DIVISOR;
        StringBuilder message = new StringBuilder("The node was low on resource: " + resource + ". Threshold quantity: "
                + bytes(threshold) + ", available: " + bytes(threshold / 2) + ". ");
        List<Container> containers = victim.pod.spec().containers().stream()
                .filter(container -> container.kind() == Container.Kind.REGULAR).toList();
        for (Container container : victim.usage > victim.request ? containers : List.<Container>of()) {
            long usage = victim.usage / containers.size();
            Quantity request = Quantity.parse(container.resources().path("requests").path(resource).asString("0"));
            if (usage > request.value()) {
                message.append("Container " + container.name() + " was using " + bytes(usage) + ", request is "
                        + request.canonical() + ", has larger consumption of " + resource + ". ");
            }
        }
        return message.toString();
    }

    private static String bytes(long amount) {
        return Quantity.of(amount, Quantity.Format.BINARY_SI).canonical();
    }
}
