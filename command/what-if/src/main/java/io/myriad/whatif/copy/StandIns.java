package io.myriad.whatif.copy;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.ControllerInfo;
import io.myriad.analysis.Workload;
import io.myriad.api.StatusException;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.ObjectKey;
import io.myriad.local.client.Concurrently;
import io.myriad.whatif.source.Source;
import io.myriad.whatif.source.StandIn;

/** Replaces the pods of operators, which do not run in the copy. */
final class StandIns {
    /** A pod of an operator, and the pod that has its place now. */
    private static final class Slot {
        private final StandIn standIn;
        private final boolean keepsName;
        private ObjectKey key;
        private String uid;
        /** Why its replacement was refused; empty if it was not. */
        private String failure = "";
        private boolean retry;

        Slot(StandIn standIn) {
            this.standIn = standIn;
            this.keepsName = standIn.keepsName();
            this.key = standIn.original().key();
            this.uid = standIn.original().uid();
        }
    }

    private final ApiClient client;
    private final WatchedCluster cluster;
    private final List<Slot> slots;

    StandIns(Source source, ApiClient client, WatchedCluster cluster) {
        this.client = client;
        this.cluster = cluster;
        this.slots = source.snapshot().pods().stream().filter(pod -> pod.isActive() && StandIn.isNeeded(pod))
                .map(pod -> new Slot(new StandIn(source, pod))).toList();
    }

    /** Creates the replacements that are due. The informers must be current. */
    void replace() throws InterruptedException {
        Concurrently.forEach(slots.stream().filter(slot -> (slot.failure.isEmpty() || slot.retry) && cluster
                .current(slot.key, slot.uid).filter(pod -> slot.keepsName || !pod.terminating()).isEmpty()).toList(),
                this::create);
    }

    private void create(Slot slot) {
        slot.retry = false;
        try {
            ObjectNode pod = client.create(ApiPath.of(Resources.PODS).in(slot.key.namespace()),
                    slot.standIn.manifest());
            cluster.expect(Resources.PODS, pod);
            slot.key = new ObjectKey(slot.key.namespace(), pod.path("metadata").path("name").asString(""));
            slot.uid = pod.path("metadata").path("uid").asString("");
            slot.failure = "";
        } catch (StatusException e) {
            slot.failure = e.status().message();
        }
    }

    /** Makes {@link #replace} try the refused pods again. */
    void retry() {
        slots.forEach(slot -> slot.retry = true);
    }

    /** Returns the state of each operator's object whose pods were refused. */
    List<ControllerInfo> failures() {
        Map<Workload, List<Slot>> refused = slots.stream().filter(slot -> !slot.failure.isEmpty())
                .collect(Collectors.groupingBy(slot -> slot.standIn.original().owner()));
        return refused.entrySet().stream().map(owner -> new ControllerInfo(owner.getKey(), owner.getKey(),
                slots.stream().filter(slot -> slot.standIn.original().owner().equals(owner.getKey())).count(),
                owner.getValue().size(), owner.getValue().getFirst().failure, true, 0)).toList();
    }
}
