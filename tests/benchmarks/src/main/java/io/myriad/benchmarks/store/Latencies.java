package io.myriad.benchmarks.store;

import java.util.Arrays;

/** Collects latencies. Thread-safe. */
final class Latencies {
    private long[] nanos = new long[1 << 12];
    private int size;

    synchronized void add(long duration) {
        if (size == nanos.length) {
            nanos = Arrays.copyOf(nanos, 2 * size);
        }
        nanos[size++] = duration;
    }

    synchronized int size() {
        return size;
    }

    /** Returns a quantile (from 0 to 1) of the latencies, in milliseconds. */
    synchronized double millis(double share) {
        long[] sorted = Arrays.copyOf(nanos, size);
        Arrays.sort(sorted);
        return sorted[Math.min((int) (size * share), size - 1)] / 1e6;
    }
}
