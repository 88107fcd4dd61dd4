package io.myriad.hollow.stats;

import java.util.List;
import java.util.stream.IntStream;

/**
 * An immutable histogram of pod start durations.
 *
 * @param buckets the cumulative count for each of {@link #BOUNDS}
 */
record Histogram(List<Long> buckets, long count, double sum) {
    /** The kubelet's upper bounds, in seconds. */
    static final List<Double> BOUNDS = List.of(0.5, 1d, 2d, 3d, 4d, 5d, 6d, 8d, 10d, 20d, 30d, 45d, 60d, 120d, 180d,
            240d, 300d, 360d, 480d, 600d, 900d, 1200d, 1800d, 2700d, 3600d);
    static final Histogram EMPTY = new Histogram(BOUNDS.stream().map(bound -> 0L).toList(), 0, 0);

    /** Returns this histogram with one more observation. */
    Histogram with(double seconds) {
        return new Histogram(IntStream.range(0, BOUNDS.size())
                .mapToObj(i -> buckets.get(i) + (seconds <= BOUNDS.get(i) ? 1 : 0)).toList(), count + 1, sum + seconds);
    }
}
