package io.myriad.dashboard.cluster;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.analysis.PodInfo;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;

/** The rates at which pods pass through their phases, and how long they take to start. Thread-safe. */
public final class PodFlow implements InformerHandler<PodState> {
    static final int POINTS_MAX = 300;

    /**
     * Pods per second since the previous point.
     *
     * @param time the end of the interval, in milliseconds since the epoch
     * @param p50 the median seconds between the watch events for a pod's creation and its start; null without starts
     */
    public record Point(long time, float created, float scheduled, float running, float deleted, @Nullable Float p50,
            @Nullable Float p99) {}

    private final InstantSource clock;
    private final Deque<Point> points = new ArrayDeque<>();
    private final Map<ObjectKey, Long> pendingSince = new HashMap<>();
    private final List<Float> latencies = new ArrayList<>();
    private long sampledMillis;
    private int created;
    private int scheduled;
    private int running;
    private int deleted;

    PodFlow(InstantSource clock) {
        this.clock = clock;
        this.sampledMillis = clock.millis();
    }

    @Override
    public synchronized void added(ObjectKey key, PodState now, boolean initial) {
        if (initial) {
            return;
        }
        created++;
        scheduled += now.info().node().isEmpty() ? 0 : 1;
        running += hasStarted(now) ? 1 : 0;
        if (now.group() == PodState.Group.PENDING) {
            pendingSince.put(key, clock.millis());
        }
    }

    @Override
    public synchronized void updated(ObjectKey key, PodState before, PodState now) {
        if (!before.info().uid().equals(now.info().uid())) {
            deleted(key, before);
            added(key, now, false);
            return;
        }
        scheduled += before.info().node().equals(now.info().node()) ? 0 : 1;
        if (before.info().phase() == PodInfo.Phase.PENDING && hasStarted(now)) {
            running++;
            Long since = pendingSince.remove(key);
            if (since != null) {
                latencies.add(Math.max(0, clock.millis() - since) / 1e3f);
            }
        }
    }

    @Override
    public synchronized void deleted(ObjectKey key, PodState last) {
        deleted++;
        pendingSince.remove(key);
    }

    /** Ends the current interval. */
    public synchronized void sample() {
        long now = clock.millis();
        float seconds = (now - sampledMillis) / 1e3f;
        if (seconds <= 0) {
            return;
        }
        Collections.sort(latencies);
        points.addLast(new Point(now, created / seconds, scheduled / seconds, running / seconds, deleted / seconds,
                quantile(0.5), quantile(0.99)));
        if (points.size() > POINTS_MAX) {
            points.removeFirst();
        }
        sampledMillis = now;
        created = 0;
        scheduled = 0;
        running = 0;
        deleted = 0;
        latencies.clear();
    }

    public synchronized List<Point> after(long time) {
        return points.stream().filter(point -> point.time > time).toList();
    }

    private @Nullable Float quantile(double share) {
        return latencies.isEmpty() ? null : latencies.get((int) Math.ceil(share * latencies.size()) - 1);
    }

    private static boolean hasStarted(PodState pod) {
        return pod.isHealthy() || pod.group() == PodState.Group.NOT_READY;
    }
}
