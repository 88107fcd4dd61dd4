package io.myriad.bench;

import java.util.List;
import java.util.concurrent.TimeUnit;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/** A latency histogram of constant size. Thread-safe. */
public final class Latencies {
    private static final int DIGITS = 3;
    private static final long MAX_MICROS = TimeUnit.HOURS.toMicros(2);

    private final Recorder micros = new Recorder(MAX_MICROS, DIGITS);
    private Histogram measured = new Histogram(MAX_MICROS, DIGITS);

    public void add(long nanos) {
        micros.recordValue(Math.clamp(TimeUnit.NANOSECONDS.toMicros(nanos), 0, MAX_MICROS));
    }

    /** Discards the samples so far, at the end of the warm-up. */
    public synchronized void reset() {
        micros.reset();
        measured = new Histogram(MAX_MICROS, DIGITS);
    }

    public synchronized long count() {
        return all().getTotalCount();
    }

    /** Returns the latency at a percentile, in milliseconds. */
    public synchronized double millis(double percentile) {
        return all().getValueAtPercentile(percentile) / 1e3;
    }

    private Histogram all() {
        measured.add(micros.getIntervalHistogram());
        return measured;
    }

    /** Returns the median and the 99th percentile, the latter with its objective, if any. */
    public List<Figure> figures(String what, @Nullable ServiceLevel level) {
        return List.of(Figure.of(what + ", p50", millis(50), Figure.Unit.MILLIS),
                new Figure(what + ", p99", millis(99), Figure.Unit.MILLIS, level));
    }
}
