package io.myriad.controller.daemonset;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.myriad.api.wait.Backoff;
import io.myriad.control.informer.ObjectKey;

/**
 * Exponential backoff, starting at one second, for replacing daemon pods that fail repeatedly on the same node. It
 * resets when the DaemonSet's generation changes. Thread-safe, provided that one worker at a time handles a DaemonSet.
 */
final class FailureBackoff {
    private static final Duration MAX = Duration.ofMinutes(15);
    private static final Backoff BACKOFF = new Backoff(1_000, MAX.toMillis());

    private record Delay(Instant since, Duration length) {}

    private record Delays(String uid, long generation, Map<String, Delay> byNode) {}

    private final Map<ObjectKey, Delays> delays = new ConcurrentHashMap<>();

    /** Returns the backoff state for a DaemonSet's current generation. */
    ForSet of(ObjectKey key, String uid, long generation, Instant now) {
        Delays known = delays.compute(key, (any, old) -> old != null && old.uid.equals(uid)
                && old.generation == generation ? old : new Delays(uid, generation, new ConcurrentHashMap<>()));
        known.byNode.values().removeIf(delay -> delay.since.plus(MAX.multipliedBy(2)).isBefore(now));
        return new ForSet(known.byNode, now);
    }

    /** Drops the state of a deleted DaemonSet. */
    void forget(ObjectKey key) {
        delays.remove(key);
    }

    /** The backoff state of one DaemonSet during one sync. */
    static final class ForSet {
        private final Map<String, Delay> byNode;
        private final Instant now;
        private long nextMillis;

        private ForSet(Map<String, Delay> byNode, Instant now) {
            this.byNode = byNode;
            this.now = now;
        }

        /** Whether the failed pod on the node may be replaced now. If so, the node's backoff doubles. */
        boolean admits(String node) {
            Delay delay = byNode.get(node);
            if (delay != null && now.isBefore(delay.since.plus(delay.length))) {
                long left = Math.max(1, Duration.between(now, delay.since.plus(delay.length)).toMillis());
                nextMillis = nextMillis == 0 ? left : Math.min(nextMillis, left);
                return false;
            }
            long millis = BACKOFF.nextMillis(delay == null ? 0 : delay.length.toMillis());
            byNode.put(node, new Delay(now, Duration.ofMillis(millis)));
            return true;
        }

        /** Returns the milliseconds until the earliest backoff that blocked a replacement expires, or 0 if none did. */
        long nextMillis() {
            return nextMillis;
        }
    }
}
