package io.myriad.bench.rollout;

import java.util.HashMap;
import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.myriad.bench.Workspace;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;

/** Sums up the status of Deployments, StatefulSets and DaemonSets. Thread-safe. */
final class WorkloadStates implements InformerHandler<WorkloadStates.State> {
    /**
     * The status of one workload.
     *
     * @param complete whether all of its pods are ready and have its template, and no others exist
     * @param update the number with which its template was stamped, or 0
     */
    record State(int ready, boolean complete, long update) {
        static State of(JsonNode workload) {
            JsonNode status = workload.path("status");
            boolean daemons = !workload.path("spec").has("replicas");
            int desired = (daemons ? status.path("desiredNumberScheduled") : workload.path("spec").path("replicas"))
                    .asInt(0);
            int ready = status.path(daemons ? "numberReady" : "readyReplicas").asInt(0);
            boolean complete = ready == desired
                    && status.path(daemons ? "currentNumberScheduled" : "replicas").asInt(0) == desired
                    && status.path(daemons ? "updatedNumberScheduled" : "updatedReplicas").asInt(0) == desired
                    && status.path("observedGeneration").asLong(0) >= workload.path("metadata").path("generation")
                            .asLong(0);
            return new State(Math.min(ready, desired), complete, workload.path("spec").path("template").path("metadata")
                    .path("annotations").path(Workspace.LABEL).asLong(0));
        }
    }

    private final Map<Long, Integer> completeByUpdate = new HashMap<>();
    private int readyPods;
    private int complete;

    @Override
    public void added(ObjectKey key, State now, boolean initial) {
        count(now, 1);
    }

    @Override
    public synchronized void updated(ObjectKey key, State before, State now) {
        count(before, -1);
        count(now, 1);
    }

    @Override
    public void deleted(ObjectKey key, State last) {
        count(last, -1);
    }

    private synchronized void count(State state, int change) {
        readyPods += change * state.ready;
        if (state.complete) {
            complete += change;
            completeByUpdate.merge(state.update, change, Integer::sum);
        }
    }

    synchronized int readyPods() {
        return readyPods;
    }

    /** Returns the number of complete workloads. */
    synchronized int complete() {
        return complete;
    }

    /** Returns the number of workloads that have completed an update. */
    synchronized int complete(long update) {
        return completeByUpdate.getOrDefault(update, 0);
    }
}
