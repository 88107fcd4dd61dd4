package io.myriad.scheduler.queue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.myriad.scheduler.core.ClusterState;
import io.myriad.scheduler.core.Contention;
import io.myriad.scheduler.core.Decision;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.model.PodTemplate;

/**
 * Keeps the backlog of one namespace from delaying the pods of others. While the queue is behind, every other turn goes
 * to the namespace with the fewest waiting pods of the highest priority. Its pod overtakes older ones only if it fits on a
 * node for which they do not {@linkplain Contention compete}; otherwise the namespace waits for its place in the queue.
 */
public final class Overtaking {
    /** A shorter queue is emptied before the wait matters. */
    static final int BACKLOG_PODS = 128;
    /** The wait from which the queue counts as behind, and the interval at which the order of namespaces is calculated. */
    static final long PERIOD_MILLIS = 1_000;

    /** A pod that has been taken from the queue out of order, with its node and the start of its scheduling cycle. */
    public record Turn(QueuedPod queued, Decision.Scheduled place, long startNanos) {}

    private final ClusterState cluster;
    private final SchedulingQueue queue;
    /** The waiting pods by namespace, the shortest list first. */
    private final ArrayDeque<List<QueuedPod>> namespaces = new ArrayDeque<>();
    private final ArrayDeque<QueuedPod> current = new ArrayDeque<>();
    private @Nullable Contention contention;
    private long plannedMillis;
    private boolean planned;
    private boolean ownTurn;

    public Overtaking(ClusterState cluster, SchedulingQueue queue) {
        this.cluster = cluster;
        this.queue = queue;
    }

    /**
     * Takes a pod from the queue out of order, or returns null if the first one is next.
     *
     * @param algorithm selects a node for a pod without changing the cluster's state
     */
    public @Nullable Turn next(long nowMillis, Function<Pod, Decision> algorithm) {
        QueuedPod first = queue.firstActive();
        if (first == null || queue.active() < BACKLOG_PODS || nowMillis - first.sinceMillis < PERIOD_MILLIS) {
            forget();
            return null;
        }
        if (!planned || nowMillis - plannedMillis >= PERIOD_MILLIS) {
            plan(first, nowMillis);
        }
        ownTurn = !ownTurn;
        QueuedPod candidate = ownTurn ? candidate(first) : null;
        if (candidate == null) {
            return null;
        }
        long startNanos = System.nanoTime();
        Decision.Scheduled place = place(candidate.pod(), algorithm);
        if (place == null) {
            current.clear();
            return null;
        }
        queue.pop(candidate, nowMillis);
        return new Turn(candidate, place, startNanos);
    }

    private void forget() {
        namespaces.clear();
        current.clear();
        contention = null;
        planned = false;
    }

    private void plan(QueuedPod first, long nowMillis) {
        forget();
        planned = true;
        plannedMillis = nowMillis;
        List<PodTemplate> waiting = new ArrayList<>(queue.active());
        Map<String, List<QueuedPod>> others = new HashMap<>();
        for (QueuedPod queued : queue.activePods()) {
            Pod pod = queued.pod();
            if (pod.priority() == first.pod().priority()) {
                waiting.add(pod.template());
                if (!pod.namespace().equals(first.pod().namespace())) {
                    others.computeIfAbsent(pod.namespace(), _ -> new ArrayList<>()).add(queued);
                }
            }
        }
        if (!others.isEmpty()) {
            others.values().stream().sorted(Comparator.comparingInt(List::size)).forEach(namespaces::add);
            contention = new Contention(cluster, waiting);
        }
    }

    private @Nullable QueuedPod candidate(QueuedPod first) {
        while (!current.isEmpty() || !namespaces.isEmpty()) {
            if (current.isEmpty()) {
                namespaces.remove().stream().sorted(SchedulingQueue.BY_PRIORITY).forEach(current::add);
            }
            QueuedPod queued = current.remove();
            if (queued.place == QueuedPod.Place.ACTIVE && queued.pod().priority() == first.pod().priority()) {
                return queued;
            }
        }
        return null;
    }

    private Decision.@Nullable Scheduled place(Pod pod, Function<Pod, Decision> algorithm) {
        Contention known = contention;
        if (known == null || pod.terminating() || !Contention.takesOnlyRoom(pod.template())) {
            return null;
        }
        try {
            return algorithm.apply(pod) instanceof Decision.Scheduled place && known.canSpare(place.node(), pod)
                    ? place
                    : null;
        } catch (RuntimeException | Error e) {
            return null; // The pod's regular attempt reports the failure.
        }
    }
}
