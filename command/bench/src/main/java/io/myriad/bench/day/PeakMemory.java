package io.myriad.bench.day;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.DoubleAccumulator;

import io.myriad.bench.ClusterProcesses;
import io.myriad.bench.Figure;

/** Follows the memory of a cluster's processes. */
final class PeakMemory implements AutoCloseable {
    /** Reading the proportional set size of a large process takes tens of milliseconds. */
    private static final long SAMPLE_SECONDS = 10;

    private final ClusterProcesses processes;
    private final DoubleAccumulator mebibytes = new DoubleAccumulator(Math::max, 0);
    private final ScheduledExecutorService sampler = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("memory").factory());

    PeakMemory(ClusterProcesses processes) {
        this.processes = processes;
        var _ = sampler.scheduleWithFixedDelay(this::sample, 0, SAMPLE_SECONDS, TimeUnit.SECONDS);
    }

    private void sample() {
        processes.memory("").ifPresent(memory -> mebibytes.accumulate(memory.value()));
    }

    Figure peak() {
        sample();
        return mebibytes.get() > 0
                ? Figure.of("memory, peak", mebibytes.get(), Figure.Unit.MEBIBYTES)
                : Figure.unknown("memory, peak");
    }

    @Override
    public void close() {
        sampler.shutdownNow();
    }
}
