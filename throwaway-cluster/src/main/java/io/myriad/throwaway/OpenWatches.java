package io.myriad.throwaway;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.myriad.api.Status;
import io.myriad.api.StatusReason;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.storage.WatchCursor;

/** The watches of external clients, which can be delayed, held back, or ended as if they had fallen behind the event history. */
public final class OpenWatches {
    /** Further events of a delayed watch stay in the server's history until there is room. */
    private static final int MAX_DELAYED_EVENTS = 10_000;

    private final Set<FaultyCursor> open = ConcurrentHashMap.newKeySet();
    private final List<Delay> delays = new CopyOnWriteArrayList<>();
    /** By group and resource, the resource version of the last event that an expired watch has withheld. */
    private final Map<List<String>, Long> compacted = new ConcurrentHashMap<>();

    private record Delay(Predicate<RequestInfo> matcher, Duration duration) {}

    private record DelayedEvent(WatchCursor.Event event, long dueNanos) {}

    public WatchCursor add(RequestInfo request, WatchCursor cursor, Runnable onReady) {
        FaultyCursor faulty = new FaultyCursor(request, cursor, onReady);
        open.add(faulty);
        return faulty;
    }

    /** Ends watches with status 410, and returns their number. */
    public int expire(Predicate<RequestInfo> matcher) {
        int count = 0;
        // A copy, so that the watch with which a client replaces an expired one stays open.
        for (FaultyCursor cursor : List.copyOf(open)) {
            if (matcher.test(cursor.request) && open.remove(cursor)) {
                cursor.expired = true;
                cursor.onReady.run();
                count++;
            }
        }
        return count;
    }

    /** Whether a watch from this resource version would need events that an expired watch has withheld. */
    public boolean isCompacted(RequestInfo request, long resourceVersion) {
        return resourceVersion < compacted.getOrDefault(resourceOf(request), 0L);
    }

    private static List<String> resourceOf(RequestInfo request) {
        return List.of(request.group(), request.resource());
    }

    /** Returns a watch that ends with status 410 at once. */
    public WatchCursor refuse(RequestInfo request, WatchCursor cursor) {
        FaultyCursor faulty = new FaultyCursor(request, cursor, () -> {});
        faulty.expired = true;
        return faulty;
    }

    /** Lets the watches that are held send their events. */
    public void resume() {
        for (FaultyCursor cursor : open) {
            if (cursor.held) {
                cursor.held = false;
                cursor.onReady.run();
            }
        }
    }

    /** Makes the open watches send nothing until they expire or resume. */
    public void hold(Predicate<RequestInfo> matcher) {
        open.stream().filter(cursor -> matcher.test(cursor.request)).forEach(cursor -> cursor.held = true);
    }

    /** Delays each event of the watches that are opened from now on. */
    public Undo delay(Predicate<RequestInfo> matcher, Duration duration) {
        Delay delay = new Delay(matcher, duration);
        delays.add(delay);
        return () -> delays.remove(delay);
    }

    /** Whether a delayed watch has events that it has not sent yet. */
    public boolean hasDelayedEvents() {
        return open.stream().anyMatch(cursor -> !cursor.delayed.isEmpty());
    }

    private final class FaultyCursor implements WatchCursor {
        private final RequestInfo request;
        private final WatchCursor cursor;
        private final Runnable onReady;
        private final long delayNanos;
        private final BlockingQueue<DelayedEvent> delayed = new LinkedBlockingQueue<>(MAX_DELAYED_EVENTS);
        private volatile boolean held;
        private volatile boolean expired;
        private volatile boolean closed;
        private boolean ended;

        FaultyCursor(RequestInfo request, WatchCursor cursor, Runnable onReady) {
            this.request = request;
            this.cursor = cursor;
            this.onReady = onReady;
            this.delayNanos = delays.stream().filter(delay -> delay.matcher.test(request))
                    .mapToLong(delay -> delay.duration.toNanos()).sum();
        }

        @Override
        public @Nullable Event poll() {
            if (ended) {
                return null;
            }
            ended = expired;
            if (ended) {
                compactWithheld();
                return new Event(EventType.ERROR, null, 0, false,
                        Status.of(StatusReason.EXPIRED, "too old resource version"));
            }
            return held ? null : delayNanos == 0 ? cursor.poll() : pollDelayed();
        }

        private void compactWithheld() {
            Event withheld;
            while (held && (withheld = cursor.poll()) != null) {
                compacted.merge(resourceOf(request), withheld.resourceVersion(), Math::max);
            }
        }

        private @Nullable Event pollDelayed() {
            long nowNanos = System.nanoTime();
            int before = delayed.size();
            Event next;
            while (delayed.remainingCapacity() > 0 && (next = cursor.poll()) != null) {
                delayed.add(new DelayedEvent(next, nowNanos + delayNanos));
            }
            if (delayed.size() > before) {
                CompletableFuture.delayedExecutor(delayNanos, TimeUnit.NANOSECONDS).execute(() -> {
                    if (!closed) {
                        onReady.run();
                    }
                });
            }
            DelayedEvent oldest = delayed.peek();
            return oldest == null || nowNanos - oldest.dueNanos < 0 ? null : delayed.remove().event;
        }

        @Override
        public @Nullable Event bookmark() {
            return expired || held || !delayed.isEmpty() ? null : cursor.bookmark();
        }

        @Override
        public void close() {
            closed = true;
            open.remove(this);
            cursor.close();
        }
    }
}
