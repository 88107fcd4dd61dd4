package io.myriad.dashboard.cluster;

import java.util.ArrayList;
import java.util.List;

import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.Views;
import io.myriad.api.codec.ObjectView;
import io.myriad.control.client.ApiObject;
import io.myriad.model.pool.NodePool;
import io.myriad.model.simulation.NodeOutage;
import io.myriad.model.simulation.SimulatedNodes;

/**
 * What the dashboard keeps of a Node.
 *
 * @param outage whether a simulated outage is in progress
 * @param causes its conditions that report a problem
 */
public record NodeState(NodeInfo info, Health health, boolean simulated, boolean outage, List<Cause> causes) {
    private static final List<String> PRESSURES = List.of("MemoryPressure", "DiskPressure", "PIDPressure");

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
        List<Cause> causes = new ArrayList<>();
        for (ObjectView condition : node.at("status").at("conditions")) {
            String type = condition.at("type").text();
            boolean holds = condition.at("status").text().equals("True");
            if (holds ? PRESSURES.contains(type) : type.equals("Ready")) {
                causes.add(Cause.of(condition, holds ? type : "NotReady", 0));
            }
        }
        return new NodeState(info, health(info, !causes.isEmpty(), outage), simulated, outage, List.copyOf(causes));
    }

    /** Returns the pool by which {@code myriad scale} knows a simulated node. */
    public String simulatedPool() {
        return info.labels().getOrDefault(NodePool.LABEL, NodePool.DEFAULT);
    }

    private static Health health(NodeInfo info, boolean pressure, boolean outage) {
        if (!info.ready()) {
            return Health.NOT_READY;
        }
        if (pressure) {
            return Health.PRESSURE;
        }
        if (outage) {
            return Health.FAILING;
        }
        return info.cordoned() ? Health.CORDONED : Health.READY;
    }
}
