package io.myriad.store.mvcc;

import java.util.concurrent.atomic.AtomicLong;

/** Counters of the {@link ValueCache} since the process started. Thread-safe. */
public final class ValueCacheStats {

    private final AtomicLong read = new AtomicLong();
    private final AtomicLong admitted = new AtomicLong();
    private final AtomicLong evicted = new AtomicLong();

    void read(int values) {
        read.addAndGet(values);
    }

    void admitted() {
        admitted.incrementAndGet();
    }

    void evicted() {
        evicted.incrementAndGet();
    }

    /** Number of evicted values that were read from storage (cache misses). */
    public long valuesRead() {
        return read.get();
    }

    /** Number of evicted values that were cached again. */
    public long valuesAdmitted() {
        return admitted.get();
    }

    /** Number of values evicted. */
    public long valuesEvicted() {
        return evicted.get();
    }
}
