package io.myriad.bench.clients;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/** Compares acknowledged writes with an informer's events and with later reads, by resource version. Thread-safe. */
final class WriteJournal {
    /** The writes of one phase. Its pause is the longest time in which no writer got an acknowledgement. */
    record Summary(int writes, long pauseNanos, long slowestNanos, int missed, int lost) {}

    private final LongSupplier nanoTime;
    private final Map<String, Long> latest = new HashMap<>();
    private final Set<Long> awaitingEvent = new HashSet<>();
    private final Set<Long> awaitingResponse = new HashSet<>();
    private long newestEvent;
    private long acknowledgedNanos;
    private long pauseNanos;
    private long slowestNanos;
    private int writes;
    private int lost;

    WriteJournal(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.acknowledgedNanos = nanoTime.getAsLong();
    }

    synchronized void acknowledged(String name, long version, long sentNanos) {
        long now = nanoTime.getAsLong();
        pauseNanos = Math.max(pauseNanos, now - acknowledgedNanos);
        slowestNanos = Math.max(slowestNanos, now - sentNanos);
        acknowledgedNanos = now;
        writes++;
        latest.put(name, version);
        if (!awaitingResponse.remove(version)) {
            awaitingEvent.add(version);
        }
    }

    synchronized void event(long version) {
        newestEvent = Math.max(newestEvent, version);
        if (!awaitingEvent.remove(version)) {
            awaitingResponse.add(version);
        }
    }

    synchronized boolean hasEventsUpTo(long version) {
        return newestEvent >= version;
    }

    /** Returns the last acknowledged version of each object. */
    synchronized Map<String, Long> latest() {
        return Map.copyOf(latest);
    }

    /** Records a read that began after a version was acknowledged. The stored version is 0 if the object is missing. */
    synchronized void read(String name, long acknowledged, long stored) {
        if (stored < acknowledged) {
            lost++;
            latest.remove(name, acknowledged);
        }
    }

    /** Ends a phase. Writes up to the given version count as missed if their event has not arrived. */
    synchronized Summary take(long dueVersion) {
        int awaited = awaitingEvent.size();
        awaitingEvent.removeIf(version -> version <= dueVersion);
        Summary summary = new Summary(writes, Math.max(pauseNanos, nanoTime.getAsLong() - acknowledgedNanos),
                slowestNanos, awaited - awaitingEvent.size(), lost);
        writes = 0;
        lost = 0;
        pauseNanos = 0;
        slowestNanos = 0;
        return summary;
    }
}
