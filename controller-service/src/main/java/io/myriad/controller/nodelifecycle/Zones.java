package io.myriad.controller.nodelifecycle;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

import io.myriad.controller.model.Node;

/**
 * The disruption state of each zone, which determines its eviction rate. If many nodes of a zone fail at once, the
 * network is the more likely cause. If all zones are fully disrupted, the control plane is probably partitioned, and
 * evictions stop. Rules and thresholds match upstream's. Immutable.
 */
final class Zones {
    /** The disruption state of a zone. */
    enum State {
        NORMAL, PARTIAL_DISRUPTION, FULL_DISRUPTION
    }

    private record Zone(int ready, int notReady) {}

    private static final String EXCLUDED_LABEL = "node.kubernetes.io/exclude-disruption";
    /** Minimum number of not-ready nodes for a partial disruption. */
    private static final int DISRUPTION_NODES_MIN = 3;

    private final Map<String, Zone> zones;
    private final NodeLifecycleOptions options;

    private Zones(Map<String, Zone> zones, NodeLifecycleOptions options) {
        this.zones = zones;
        this.options = options;
    }

    static Zones of(Collection<Node> nodes, NodeLifecycleOptions options) {
        Map<String, Zone> zones = new HashMap<>();
        for (Node node : nodes) {
            if (!node.meta().labels().containsKey(EXCLUDED_LABEL)) {
                zones.merge(node.zone(), node.isReady() ? new Zone(1, 0) : new Zone(0, 1),
                        (a, b) -> new Zone(a.ready + b.ready, a.notReady + b.notReady));
            }
        }
        return new Zones(zones, options);
    }

    /** Receives the node counts of a zone. */
    interface Visitor {
        void zone(String name, int ready, int notReady);
    }

    void forEach(Visitor visitor) {
        zones.forEach((name, zone) -> visitor.zone(name, zone.ready, zone.notReady));
    }

    State state(String zone) {
        Zone counts = zones.getOrDefault(zone, new Zone(0, 0));
        if (counts.ready == 0 && counts.notReady > 0) {
            return State.FULL_DISRUPTION;
        }
        boolean many = counts.notReady >= DISRUPTION_NODES_MIN
                && counts.notReady >= options.unhealthyZoneThreshold() * (counts.notReady + counts.ready);
        return many ? State.PARTIAL_DISRUPTION : State.NORMAL;
    }

    /** Whether all zones are fully disrupted: no node is ready. */
    boolean allFullyDisrupted() {
        return !zones.isEmpty() && zones.keySet().stream().allMatch(zone -> state(zone) == State.FULL_DISRUPTION);
    }

    /** Returns the number of nodes per second that may be tainted in a zone, or 0 if evictions are suspended. */
    double evictionsPerSecond(String zone) {
        return switch (state(zone)) {
            case NORMAL, FULL_DISRUPTION -> allFullyDisrupted() ? 0 : options.evictionRate();
            case PARTIAL_DISRUPTION -> {
                Zone counts = zones.getOrDefault(zone, new Zone(0, 0));
                boolean large = counts.ready + counts.notReady > options.largeClusterNodes();
                yield large ? options.secondaryEvictionRate() : 0;
            }
        };
    }
}
