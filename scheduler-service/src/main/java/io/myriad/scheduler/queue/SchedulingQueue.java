package io.myriad.scheduler.queue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.api.wait.Backoff;
import io.myriad.scheduler.core.Plugin;
import io.myriad.scheduler.model.Pod;

/**
 * The scheduling queue of pending pods.
 *
 * <pre>
 *   gated --gates removed--> ACTIVE --next--> (in flight) --bound--> removed
 *                             ^  ^                  |
 *                             |  +-- expired --- BACKOFF <-- error, or event during backoff
 *                             +-- event that may help --- UNSCHEDULABLE <-- rejected
 * </pre>
 *
 * <p>Active pods are ordered by priority, then by the time they have waited. A pod that could not be scheduled backs
 * off for one second, doubled with each failure up to ten by default, and is retried when an event may make it
 * schedulable, or after five minutes. When the queue is idle, pods are retried before their backoff ends, except after
 * errors.
 */
public final class SchedulingQueue {
    /** An unschedulable pod is retried after this time even without a relevant event. */
    static final long FLUSH_MILLIS = 300_000;

    /** Notified when a pod enters a sub-queue, for metrics. */
    public interface Listener {
        /**
         * @param queue {@code active}, {@code backoff}, {@code unschedulable} or {@code gated}
         * @param event upstream's label for the cause
         */
        void queued(String queue, String event);
    }

    static final Comparator<QueuedPod> BY_PRIORITY = Comparator
            .<QueuedPod>comparingInt(queued -> -queued.pod().priority()).thenComparingLong(queued -> queued.sinceMillis)
            .thenComparing(queued -> queued.pod().uid());
    private static final Comparator<QueuedPod> BY_REST = Comparator.comparingLong(queued -> queued.backoffExpiryMillis);

    /**
     * A profile and a plugin that rejected pods.
     *
     * @param profile the pods' scheduler name
     */
    public record RejectingPlugin(String profile, Plugin plugin) {}

    private final Backoff podBackoff;
    private final Listener listener;
    private final Map<String, QueuedPod> known = new HashMap<>();
    private final PodHeap active = new PodHeap(BY_PRIORITY);
    private final PodHeap backoff = new PodHeap(BY_REST);
    private final UnschedulablePods unschedulablePods = new UnschedulablePods();
    private int gatedCount;

    /**
     * @param initialBackoffMillis a pod's backoff after its first failure
     * @param maxBackoffMillis a pod's maximum backoff
     */
    public SchedulingQueue(long initialBackoffMillis, long maxBackoffMillis, Listener listener) {
        this.podBackoff = new Backoff(initialBackoffMillis, maxBackoffMillis);
        this.listener = listener;
    }

    // ---- pod events

    /** Adds or updates an unscheduled pod. */
    public void seen(Pod pod, long nowMillis) {
        QueuedPod queued = known.get(pod.uid());
        boolean gated = pod.pending() != null && pod.pending().gated();
        if (queued == null) {
            queued = new QueuedPod(pod);
            known.put(pod.uid(), queued);
            if (gated) {
                put(queued, QueuedPod.Place.GATED, "PodAdd");
            } else {
                queued.sinceMillis = nowMillis;
                put(queued, QueuedPod.Place.ACTIVE, "PodAdd");
            }
            return;
        }
        Pod before = queued.pod();
        QueuedPod.Place place = queued.place;
        take(queued);
        queued.replace(pod);
        if (gated) {
            put(queued, QueuedPod.Place.GATED, "PodUpdate");
        } else if (place == QueuedPod.Place.GATED
                || place == QueuedPod.Place.UNSCHEDULABLE && before.template() != pod.template()) {
            release(queued, "PodUpdate", nowMillis);
        } else if (place != QueuedPod.Place.NOWHERE) {
            restore(queued, place);
        }
    }

    /** Removes a pod that was deleted or bound. */
    public void gone(String uid) {
        QueuedPod queued = known.remove(uid);
        if (queued != null) {
            take(queued);
        }
    }

    /**
     * Pops the next pod to schedule, or returns null. The caller reports the result with {@link #gone},
     * {@link #unschedulablePods} or {@link #failed}.
     */
    public @Nullable QueuedPod next(long nowMillis) {
        QueuedPod queued = active.first();
        if (queued == null) {
            queued = backoff.first();
            if (queued == null || queued.failedByError && queued.backoffExpiryMillis > nowMillis) {
                return null;
            }
        }
        pop(queued, nowMillis);
        return queued;
    }

    void pop(QueuedPod queued, long nowMillis) {
        take(queued);
        queued.attempt(nowMillis);
    }

    @Nullable
    QueuedPod firstActive() {
        return active.first();
    }

    List<QueuedPod> activePods() {
        return active.all();
    }

    /** Returns how long the next active pod has waited, or 0 if there is none. */
    public long delayMillis(long nowMillis) {
        QueuedPod first = active.first();
        return first == null ? 0 : nowMillis - first.sinceMillis;
    }

    /** Marks a pod as unschedulable. It waits for an event that may change that. */
    public void unschedulablePods(QueuedPod queued, Set<Plugin> plugins, long nowMillis) {
        if (known.get(queued.pod().uid()) == queued) {
            fail(queued, false, nowMillis);
            queued.rejectedBy.addAll(plugins);
            put(queued, QueuedPod.Place.UNSCHEDULABLE, "ScheduleAttemptFailure");
        }
    }

    /** Moves a pod to the backoff queue after an attempt failed with an error. */
    public void failed(QueuedPod queued, long nowMillis) {
        if (known.get(queued.pod().uid()) == queued && queued.place == QueuedPod.Place.NOWHERE) {
            fail(queued, true, nowMillis);
            put(queued, QueuedPod.Place.BACKOFF, "ScheduleAttemptFailure");
        }
    }

    private void fail(QueuedPod queued, boolean byError, long nowMillis) {
        queued.failures++;
        queued.failedByError = byError;
        queued.sinceMillis = nowMillis;
        queued.backoffExpiryMillis = nowMillis
                + podBackoff.delayMillis(queued.failures - 1);
        queued.rejectedBy.clear();
    }

    /** Moves an unschedulable or backing-off pod to the active queue immediately. */
    public void activate(String uid, String event, long nowMillis) {
        QueuedPod queued = known.get(uid);
        if (queued != null && (queued.place == QueuedPod.Place.UNSCHEDULABLE
                || queued.place == QueuedPod.Place.BACKOFF)) {
            take(queued);
            queued.sinceMillis = nowMillis;
            put(queued, QueuedPod.Place.ACTIVE, event);
        }
    }

    // ---- cluster events

    /** Requeues the unschedulable pods that the event may make schedulable. */
    public void onClusterEvent(ClusterEvent event, long nowMillis) {
        if (unschedulable() == 0) {
            return;
        }
        unschedulablePods.helpedBy(event).forEach(queued -> {
            take(queued);
            release(queued, event.label(), nowMillis);
        });
    }

    /** Moves pods whose backoff has expired to the active queue. */
    public void tick(long nowMillis) {
        for (QueuedPod queued = backoff.first(); queued != null
                && queued.backoffExpiryMillis <= nowMillis; queued = backoff.first()) {
            take(queued);
            put(queued, QueuedPod.Place.ACTIVE, "BackoffComplete");
        }
    }

    /** Requeues pods that have been unschedulable for too long. Called about every 30 seconds. */
    public void flush(long nowMillis) {
        List<QueuedPod> old = new ArrayList<>();
        for (QueuedPod queued : unschedulablePods.all()) {
            if (nowMillis - queued.sinceMillis > FLUSH_MILLIS) {
                old.add(queued);
            }
        }
        old.forEach(queued -> {
            take(queued);
            release(queued, "UnschedulableTimeout", nowMillis);
        });
    }

    /** Returns when the next backoff expires, or {@code Long.MAX_VALUE} if there is none. */
    public long dueMillis() {
        QueuedPod queued = backoff.first();
        return queued == null ? Long.MAX_VALUE : queued.backoffExpiryMillis;
    }

    // ---- sub-queues

    private void release(QueuedPod queued, String event, long nowMillis) {
        if (queued.failures > 0 && queued.backoffExpiryMillis > nowMillis) {
            put(queued, QueuedPod.Place.BACKOFF, event);
        } else {
            queued.sinceMillis = nowMillis;
            put(queued, QueuedPod.Place.ACTIVE, event);
        }
    }

    private void put(QueuedPod queued, QueuedPod.Place place, String event) {
        restore(queued, place);
        listener.queued(switch (place) {
            case ACTIVE -> "active";
            case BACKOFF -> "backoff";
            case UNSCHEDULABLE -> "unschedulable";
            case GATED -> "gated";
            case NOWHERE -> throw new IllegalArgumentException("no queue");
        }, event);
    }

    private void restore(QueuedPod queued, QueuedPod.Place place) {
        queued.place = place;
        switch (place) {
            case ACTIVE -> active.add(queued);
            case BACKOFF -> backoff.add(queued);
            case UNSCHEDULABLE -> unschedulablePods.add(queued);
            case GATED -> gatedCount++;
            case NOWHERE -> {
            }
        }
    }

    private void take(QueuedPod queued) {
        switch (queued.place) {
            case ACTIVE -> active.remove(queued);
            case BACKOFF -> backoff.remove(queued);
            case UNSCHEDULABLE -> unschedulablePods.remove(queued);
            case GATED -> gatedCount--;
            case NOWHERE -> {
            }
        }
        queued.place = QueuedPod.Place.NOWHERE;
    }

    // ---- sizes

    public int active() {
        return active.size();
    }

    public int backoff() {
        return backoff.size();
    }

    public int unschedulable() {
        return unschedulablePods.all().size();
    }

    public int gated() {
        return gatedCount;
    }

    /** Returns the number of unschedulable pods by profile and rejecting plugin. */
    public Map<RejectingPlugin, Integer> refusals() {
        Map<RejectingPlugin, Integer> refusals = new HashMap<>();
        unschedulablePods.all().forEach(queued -> queued.rejectedBy.forEach(
                plugin -> refusals.merge(new RejectingPlugin(queued.profile(), plugin), 1, Integer::sum)));
        return refusals;
    }

    /** Returns the queued pod with this UID, or null. */
    public @Nullable Pod get(String uid) {
        QueuedPod queued = known.get(uid);
        return queued == null ? null : queued.pod();
    }

    /** Describes the queue for operators. Takes time linear in the number of pods. */
    public QueueSnapshot snapshot() {
        PriorityQueue<QueuedPod> first = new PriorityQueue<>(BY_PRIORITY.reversed());
        for (QueuedPod queued : known.values()) {
            if (queued.place != QueuedPod.Place.NOWHERE && first.add(queued) && first.size() > QueueSnapshot.MAX_PODS) {
                first.remove();
            }
        }
        return new QueueSnapshot(active(), backoff(), unschedulable(), gated(), first.stream().sorted(BY_PRIORITY)
                .map(queued -> new QueueSnapshot.PendingPod(queued.pod().namespace(), queued.pod().name(),
                        queued.pod().priority(), queued.place.name().toLowerCase(Locale.ROOT), queued.attempts(),
                        queued.rejectedBy.stream().map(Plugin::label).toList()))
                .toList());
    }
}
