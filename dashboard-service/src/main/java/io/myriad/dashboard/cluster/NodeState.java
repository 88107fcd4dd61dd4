package io.myriad.dashboard.cluster;

import java.util.stream.Stream;

import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.Views;
import io.myriad.api.codec.ObjectView;
import io.myriad.control.client.ApiObject;
import io.myriad.model.simulation.NodeOutage;
import io.myriad.model.simulation.SimulatedNodes;

/**
 * What the dashboard keeps of a Node.
 *
 * @param outage whether a simulated outage is in progress
 */
public record NodeState(NodeInfo info, Health health, boolean simulated, boolean outage) {
    /** The state of a node; the first that applies counts. */
    public enum Health {
        NOT_READY,
        PRESSURE,
        /** An outage has started, but the control plane has not noticed it yet. */
        FAILING,
        CORDONED,
        READY
    }

    public static NodeState of(ApiObject object) {
        ObjectView node = Views.of(object);
        NodeInfo info = NodeInfo.of(object, NodeInfo.POOL_LABELS);
        boolean simulated = SimulatedNodes.isMarked(node);
        boolean outage = simulated && NodeOutage.of(node) != null;
        return new NodeState(info, health(info, node.at("status"), outage), simulated, outage);
    }

    private static Health health(NodeInfo info, ObjectView status, boolean outage) {
        if (!info.ready()) {
            return Health.NOT_READY;
        }
        if (Stream.of("MemoryPressure", "DiskPressure", "PIDPressure")
                .anyMatch(type -> Views.condition(status, type, "True").isPresent())) {
            return Health.PRESSURE;
        }
        if (outage) {
            return Health.FAILING;
        }
        return info.cordoned() ? Health.CORDONED : Health.READY;
    }
}
