package io.myriad.controller.model;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.control.events.ObjectReference;
import io.myriad.model.taint.Taint;

/**
 * The cached fields of a Node.
 *
 * @param unschedulable whether it is cordoned
 * @param conditions its conditions by type
 */
public record Node(ObjectMeta meta, boolean unschedulable, List<Taint> taints, Map<String, Condition> conditions) {
    /**
     * A node condition.
     *
     * @param status True, False or Unknown
     * @param heartbeat its {@code lastHeartbeatTime}, or null
     */
    public record Condition(String status, @Nullable Instant heartbeat) {}

    /** Returns the status of the Ready condition, or empty if the node has none. */
    public String ready() {
        Condition condition = conditions.get("Ready");
        return condition == null ? "" : condition.status();
    }

    public boolean isReady() { return ready().equals("True"); }

    /** Returns the zone key, which combines region and zone; empty if the node has neither label. */
    public String zone() {
        String zone = meta.labels().getOrDefault("topology.kubernetes.io/zone", "");
        String region = meta.labels().getOrDefault("topology.kubernetes.io/region", "");
        return zone.isEmpty() && region.isEmpty() ? "" : region + ":" + zone;
    }

    /** Returns a reference to this node for events. */
    public ObjectReference reference() {
        return ObjectReference.of("v1", "Node", "", meta.name(), meta.uid(), "");
    }
}
