package io.myriad.apiserver.http.overload;

import java.util.Arrays;

/** The minimum over a sliding window of measurements, which ignores short spikes. Thread-safe. */
final class WindowedMinimum {
    private final long[] values;
    private int next;

    /** @param number the window size; measurements not taken yet count as 0 */
    WindowedMinimum(int number) {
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
