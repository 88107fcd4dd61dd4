package io.myriad.bench;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.DoubleAccumulator;
import java.util.function.Supplier;

/** Follows the memory of a cluster's processes. */
public final class PeakMemory implements AutoCloseable {
    /** Reading the proportional set size of a large process takes tens of milliseconds. */
    private static final long SAMPLE_SECONDS = 10;

    private final Supplier<ClusterProcesses> processes;
    private final DoubleAccumulator mebibytes = new DoubleAccumulator(Math::max, 0);
    private final ScheduledExecutorService sampler = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("memory").factory());

    /** The supplier returns the processes that run at the time of each sample. */
    public PeakMemory(Supplier<ClusterProcesses> processes) {
        this.processes = processes;
        var _ = sampler.scheduleWithFixedDelay(this::sample, 0, SAMPLE_SECONDS, TimeUnit.SECONDS);
    }

    private void sample() {
        processes.get().memory("").ifPresent(memory -> mebibytes.accumulate(memory.value()));
    }

    public Figure peak() {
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
