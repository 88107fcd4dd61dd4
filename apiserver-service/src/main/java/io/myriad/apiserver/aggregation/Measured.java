package io.myriad.apiserver.aggregation;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.apiserver.client.SimulatedPods;
import io.myriad.model.simulation.SimulatedNodes;

/** Whether the pods of a node have simulated metrics, as far as the Node object shows. */
enum Measured {
    YES, NO, DEPENDS_ON_LEASE;

    static Measured of(ObjectNode node) {
        ObjectView view = ObjectView.of(node);
        if (SimulatedPods.isDown(node)) {
            return NO;
        }
        if (SimulatedNodes.hasSimulatedStatus(view)) {
            return YES;
        }
        return SimulatedNodes.isMarked(view) ? DEPENDS_ON_LEASE : NO;
    }
}
