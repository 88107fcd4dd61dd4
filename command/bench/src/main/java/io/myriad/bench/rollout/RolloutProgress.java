package io.myriad.bench.rollout;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

import tools.jackson.databind.JsonNode;

import io.myriad.bench.Workspace;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;

/** Follows a rollout through the status of its Deployments. Thread-safe. */
final class RolloutProgress implements InformerHandler<RolloutProgress.Status> {
    /** Samples are merged within this fraction of the elapsed time, so that the series of a long run stays small. */
    private static final double RESOLUTION = 0.005;

    /**
     * The progress of one Deployment.
     *
     * @param created its pods
     * @param ready its ready pods
     * @param updated its pods with the updated template
     * @param complete whether the update is complete, by the rules of {@code kubectl rollout status}
     */
    record Status(int created, int ready, int updated, boolean complete) {
        static final Status NONE = new Status(0, 0, 0, false);

        static Status of(JsonNode deployment) {
            JsonNode spec = deployment.path("spec");
            JsonNode status = deployment.path("status");
            int replicas = spec.path("replicas").asInt(0);
            long generation = deployment.path("metadata").path("generation").asLong(0);
            boolean updating = spec.path("template").path("metadata").path("annotations").has(Workspace.LABEL)
                    && status.path("observedGeneration").asLong(0) >= generation;
            int updated = updating ? status.path("updatedReplicas").asInt(0) : 0;
            int created = status.path("replicas").asInt(0);
            return new Status(created, Math.min(replicas, status.path("readyReplicas").asInt(0)), updated,
                    replicas > 0 && updated == replicas && created == replicas
                            && status.path("availableReplicas").asInt(0) == replicas);
        }
    }

    private final int pods;
    private final LongSupplier nanoTime;
    private final List<RolloutResult.Sample> samples = new ArrayList<>(List.of(new RolloutResult.Sample(0, 0)));
    private long startNanos;
    private double mergeUntilSeconds;
    private int created;
    private int ready;
    private int updated;
    private int complete;

    RolloutProgress(int pods, LongSupplier nanoTime) {
        this.pods = pods;
        this.nanoTime = nanoTime;
    }

    /** Sets the origin of all times. */
    synchronized void start() {
        startNanos = nanoTime.getAsLong();
    }

    synchronized double seconds() {
        return Math.rint((nanoTime.getAsLong() - startNanos) / 1e6) / 1e3;
    }

    @Override
    public void added(ObjectKey key, Status now, boolean initial) {
        updated(key, Status.NONE, now);
    }

    @Override
    public void deleted(ObjectKey key, Status last) {
        updated(key, last, Status.NONE);
    }

    @Override
    public synchronized void updated(ObjectKey key, Status before, Status now) {
        created += now.created - before.created;
        ready += now.ready - before.ready;
        updated += now.updated - before.updated;
        complete += Boolean.compare(now.complete, before.complete);
        if (now.ready != before.ready && !wereAllReady()) {
            sample();
        }
    }

    private void sample() {
        double seconds = seconds();
        if (seconds < mergeUntilSeconds) {
            samples.removeLast();
        } else if (samples.size() > 1) { // The time of the first ready pod stays exact.
            mergeUntilSeconds = seconds * (1 + RESOLUTION);
        }
        samples.add(new RolloutResult.Sample(seconds, ready));
    }

    synchronized boolean wereAllReady() {
        return samples.getLast().pods() >= pods;
    }

    /** Returns the series of ready pods. It ends when all were ready, or else now. */
    synchronized List<RolloutResult.Sample> series() {
        List<RolloutResult.Sample> series = new ArrayList<>(samples);
        if (!wereAllReady()) {
            series.add(new RolloutResult.Sample(seconds(), ready));
        }
        return series;
    }

    synchronized int createdPods() {
        return created;
    }

    synchronized int readyPods() {
        return ready;
    }

    synchronized int updatedPods() {
        return updated;
    }

    synchronized int updatedDeployments() {
        return complete;
    }
}
