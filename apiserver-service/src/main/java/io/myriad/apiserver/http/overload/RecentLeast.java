package io.myriad.apiserver.http.overload;

import java.util.Arrays;

/** The least of the last few measurements: what passes soon leaves no trace in it. Thread-safe. */
final class RecentLeast {
    private final long[] values;
    private int next;

    /** @param number how many measurements count; those that are missing are 0 */
    RecentLeast(int number) {
        this.values = new long[number];
    }

    synchronized void add(long value) {
        values[next] = value;
        next = (next + 1) % values.length;
    }

    synchronized long get() {
        return Arrays.stream(values).min().orElse(0);
    }
}
