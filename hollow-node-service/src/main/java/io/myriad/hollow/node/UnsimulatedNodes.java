package io.myriad.hollow.node;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.api.EventType;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.api.ResponseCodes;
import io.myriad.hollow.model.NodeState;
import io.myriad.hollow.time.TimingWheel;
import io.myriad.model.simulation.SimulatedNodes;

/**
 * Finds Nodes that are neither simulated nor reported by a kubelet, and records an event that says how to have them
 * simulated. A Node is checked when it appears, and again when the node lifecycle controller finds it unreachable.
 */
final class UnsimulatedNodes {
    /** How long a kubelet, or a user who is about to label the Node, has before the first check. */
    private static final long DELAY_MILLIS = 5_000;
    /** A Node whose Ready condition has a more recent heartbeat has a kubelet, even without a Lease. */
    private static final long HEARTBEAT_AGE_MAX_MILLIS = 60_000;

    private static final class Entry {
        private NodeState node;
        private TimingWheel.@Nullable Timer timer;
        private boolean reported;

        Entry(NodeState node) {
            this.node = node;
        }

        void cancel() {
            if (timer != null) {
                timer.cancel();
            }
        }
    }

    private final NodeContext context;
    private final Map<String, Entry> entries = new HashMap<>();

    UnsimulatedNodes(NodeContext context) {
        this.context = context;
    }

    /** Notes the state of a Node that is not marked for simulation. */
    void seen(NodeState node) {
        Entry known = entries.get(node.name());
        if (known == null || !known.node.uid().equals(node.uid())) {
            forget(node.name());
            Entry entry = new Entry(node);
            entries.put(node.name(), entry);
            checkAfter(entry, DELAY_MILLIS);
            return;
        }
        boolean lost = isUnreachable(node) && !isUnreachable(known.node);
        known.node = node;
        if (lost && !known.reported) {
            check(known);
        }
    }

    /** Forgets a Node that is deleted or marked. */
    void forget(String name) {
        Entry entry = entries.remove(name);
        if (entry != null) {
            entry.cancel();
        }
    }

    private static boolean isUnreachable(NodeState node) {
        return node.condition(NodeHealth.READY).equals("Unknown");
    }

    private void checkAfter(Entry entry, long delayMillis) {
        entry.cancel();
        entry.timer = context.wheel().after(delayMillis, () -> check(entry));
    }

    private void check(Entry entry) {
        NodeState node = entry.node;
        long ageMillis = context.now().toEpochMilli() - node.heartbeatMillis();
        if (!node.reported().simulated() && !isUnreachable(node) && ageMillis < HEARTBEAT_AGE_MAX_MILLIS) {
            checkAfter(entry, HEARTBEAT_AGE_MAX_MILLIS - Math.max(0, ageMillis));
        } else if (context.registrar().isPending(node.name())) {
            checkAfter(entry, DELAY_MILLIS);
        } else {
            context.api().checkLease(node.name());
        }
    }

    void answered(NodeInput.LeaseChecked answer) {
        Entry entry = entries.get(answer.name());
        if (entry == null || entry.reported) {
            return;
        }
        if (answer.code() != 404 && !ResponseCodes.isSuccess(answer.code())) {
            checkAfter(entry, DELAY_MILLIS);
        } else if (answer.code() == 404 || !isRenewedByKubelet(LeaseState.of(answer.lease()), entry.node)) {
            entry.reported = true;
            context.api().nodeEventOnce(answer.name(), entry.node.uid(), EventType.WARNING, "NotSimulated",
                    "No kubelet reports this node, and it is not simulated. To have it simulated, run: kubectl label "
                            + "--overwrite node " + answer.name() + " " + SimulatedNodes.LABEL + "=true");
        }
    }

    private boolean isRenewedByKubelet(LeaseState lease, NodeState node) {
        boolean leftBySimulator = !lease.simulator().isEmpty() && node.reported().simulated();
        return !leftBySimulator && !isUnreachable(node) && lease.expiry().isAfter(context.now());
    }
}
