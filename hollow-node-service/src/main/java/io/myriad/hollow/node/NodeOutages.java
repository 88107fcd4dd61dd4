package io.myriad.hollow.node;

import java.time.Instant;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.api.EventType;
import io.myriad.hollow.model.NodeState;
import io.myriad.hollow.time.TimingWheel;
import io.myriad.model.simulation.NodeOutage;

/**
 * Follows the annotations that make a node fail or start slowly. The Node holds all state, so an outage survives a
 * restart of the simulator.
 */
final class NodeOutages {
    private static final NodeState.Annotations NONE = new NodeState.Annotations("", "", "");

    private final Kubelet kubelet;
    private final NodeContext context;
    private @Nullable NodeOutage outage;
    /** When the current outage began. */
    private long sinceMillis;
    private boolean finishedReboot;
    private boolean starting;
    /** Fires when a reboot or the start of the node ends. */
    private TimingWheel.@Nullable Timer timer;
    /** The annotations whose invalid values were last reported. */
    private NodeState.Annotations checked = NONE;

    NodeOutages(Kubelet kubelet, NodeContext context) {
        this.kubelet = kubelet;
        this.context = context;
    }

    /** @param lastRenewal when the node's Lease was last renewed, which is when a reboot in progress began */
    void start(@Nullable Instant lastRenewal) {
        Instant now = context.now();
        outage = NodeOutage.of(kubelet.state().annotations().fail());
        if (outage == NodeOutage.REBOOT) {
            kubelet.rebootBegan();
        }
        sinceMillis = (lastRenewal != null && lastRenewal.isBefore(now) ? lastRenewal : now).toEpochMilli();
        follow();
    }

    void close() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    /** Applies the annotations of the Node as last seen. */
    void follow() {
        NodeState node = kubelet.state();
        long now = context.now().toEpochMilli();
        NodeOutage wanted = NodeOutage.of(node.annotations().fail());
        long bootMillis = (outage == NodeOutage.REBOOT ? sinceMillis : now)
                + millis(node.annotations().rebootSeconds(), NodeOutage.REBOOT_SECONDS_DEFAULT);
        boolean wasRebooting = outage == NodeOutage.REBOOT || (wanted == NodeOutage.REBOOT && !finishedReboot);
        if (wasRebooting && outage != NodeOutage.REBOOT) {
            kubelet.rebootBegan();
        }
        finishedReboot = wanted == NodeOutage.REBOOT && (finishedReboot || bootMillis <= now);
        NodeOutage next = finishedReboot ? null : wanted;
        if (wasRebooting && next != NodeOutage.REBOOT) {
            kubelet.rebooted(
                    new UUID(context.pods().random().nextLong(), context.pods().random().nextLong()).toString());
        }
        if (next != outage) {
            outage = next;
            sinceMillis = now;
        }
        long startMillis = millis(node.annotations().startSeconds(), 0);
        starting = startMillis > 0 && node.createdMillis() + startMillis > now;
        close();
        if (outage == NodeOutage.REBOOT || starting) {
            long dueMillis = outage == NodeOutage.REBOOT ? bootMillis : node.createdMillis() + startMillis;
            timer = context.wheel().after(dueMillis - now, () -> {
                follow();
                kubelet.refresh();
            });
        }
    }

    /** Whether a new Node starts as not ready. */
    static boolean startsSlowly(NodeState node) {
        return millis(node.annotations().startSeconds(), 0) > 0;
    }

    private static long millis(String seconds, int defaultSeconds) {
        return isSeconds(seconds) ? Math.round(Double.parseDouble(seconds) * 1_000) : defaultSeconds * 1_000L;
    }

    private static boolean isSeconds(String text) {
        return !text.isEmpty() && text.matches("\\d{1,9}(\\.\\d{1,9})?")
                && Double.parseDouble(text) <= NodeOutage.SECONDS_MAX;
    }

    /** Records an event for each invalid annotation value, once. */
    void reportInvalidAnnotations() {
        NodeState.Annotations now = kubelet.state().annotations();
        if (!now.fail().equals(checked.fail()) && !now.fail().isEmpty() && NodeOutage.of(now.fail()) == null) {
            invalid(NodeOutage.ANNOTATION, now.fail(), "one of " + String.join(", ", NodeOutage.texts()));
        }
        checkSeconds(NodeOutage.REBOOT_SECONDS, checked.rebootSeconds(), now.rebootSeconds());
        checkSeconds(NodeState.START_SECONDS, checked.startSeconds(), now.startSeconds());
        checked = now;
    }

    private void checkSeconds(String annotation, String before, String now) {
        if (!now.equals(before) && !now.isEmpty() && !isSeconds(now)) {
            invalid(annotation, now, "a number of seconds from 0 to " + NodeOutage.SECONDS_MAX);
        }
    }

    private void invalid(String annotation, String value, String expected) {
        kubelet.event(EventType.WARNING, "InvalidAnnotation",
                "Ignoring annotation " + annotation + ": expected " + expected + ", got \"" + value + '"');
    }

    /** Whether the node is cut off from the control plane. */
    boolean isDown() {
        return outage != null && outage.isDown();
    }

    /** Whether the node has rebooted and the annotation that asked for it is still to be removed. */
    boolean hasFinishedReboot() {
        return finishedReboot;
    }

    NodeHealth health() {
        if (outage == NodeOutage.NOT_READY) {
            return NodeHealth.NOT_READY;
        }
        if (starting) {
            return NodeHealth.STARTING;
        }
        if (outage == NodeOutage.MEMORY_PRESSURE) {
            return NodeHealth.MEMORY_PRESSURE;
        }
        return outage == NodeOutage.DISK_PRESSURE ? NodeHealth.DISK_PRESSURE : NodeHealth.HEALTHY;
    }
}
