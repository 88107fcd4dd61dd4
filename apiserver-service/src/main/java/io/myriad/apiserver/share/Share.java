package io.myriad.apiserver.share;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/** The recent cost of one flow. Costs are in nanoseconds of CPU time. Thread-safe. */
public final class Share {
    /** Sent bytes count like CPU time, so that a flow that fills a link of 16 Gbit/s has the load of one core. */
    private static final int BYTES_PER_NANO = 2;
    /** A store that logs, replicates and compresses 100 MB per second uses about one core on each member. */
    private static final int NANOS_PER_STORED_BYTE = 10;
    /** The time constant with which the load forgets a cost. */
    private static final double DECAY_NANOS = 1e9;
    private static final long UPDATE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    /** A flow with a limit may be ahead of it by this time. */
    private static final long BURST_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The mean cost of a request is an average over about this many measurements. */
    private static final int MEAN_OF = 8;

    /**
     * The settings of a flow.
     *
     * @param level the name of its priority level
     * @param levelSeats the nominal seats of that level
     * @param limitCores the most that it may use on average; infinite for no limit
     */
    public record Terms(String level, int levelSeats, double limitCores) {}

    private final String name;
    private final Terms terms;
    private final LongSupplier nanoTime;
    private final LongAdder cost = new LongAdder();
    private final AtomicInteger inFlight = new AtomicInteger();
    private final AtomicBoolean updating = new AtomicBoolean();
    /** The time at which the limit has paid for all costs so far. */
    private final AtomicLong paidNanos;
    private final AtomicLong meanRequestNanos = new AtomicLong();
    private volatile long updatedNanos;
    private volatile long updatedCost;
    private volatile double load;
    private volatile boolean shed;

    /** @param name identifies the flow */
    public Share(String name, Terms terms, LongSupplier nanoTime) {
        this.name = name;
        this.terms = terms;
        this.nanoTime = nanoTime;
        this.updatedNanos = nanoTime.getAsLong();
        this.paidNanos = new AtomicLong(updatedNanos);
    }

    public String name() {
        return name;
    }

    Terms terms() {
        return terms;
    }

    void charge(long cpuNanos, long sentBytes) {
        long nanos = cpuNanos + sentBytes / BYTES_PER_NANO;
        cost.add(nanos);
        if (isLimited() && terms.limitCores > 0) {
            long now = nanoTime.getAsLong();
            paidNanos.updateAndGet(paid -> (paid - now > 0 ? paid : now) + (long) (nanos / terms.limitCores));
        }
    }

    void chargeStored(int bytes) {
        charge((long) bytes * NANOS_PER_STORED_BYTE, 0);
    }

    /** Returns the number of cores that the flow has used over about the last second. */
    public double load() {
        return load(nanoTime.getAsLong());
    }

    double load(long nowNanos) {
        if (nowNanos - updatedNanos >= UPDATE_NANOS && updating.compareAndSet(false, true)) {
            long elapsed = nowNanos - updatedNanos;
            if (elapsed > 0) {
                long total = cost.sum();
                double kept = Math.exp(-elapsed / DECAY_NANOS);
                load = load * kept + (1 - kept) * (double) (total - updatedCost) / (double) elapsed;
                updatedCost = total;
                updatedNanos = nowNanos;
            }
            updating.set(false);
        }
        return load;
    }

    /** Whether an administrator has limited or blocked the flow. */
    public boolean isLimited() {
        return terms.limitCores < Double.POSITIVE_INFINITY;
    }

    /** Returns how long the flow's limit forbids further work; 0 if it does not. */
    public long pauseNanos() {
        return isLimited() ? Math.max(0, paidNanos.get() - nanoTime.getAsLong() - BURST_NANOS) : 0;
    }

    /** Records the CPU time of a request that was not known to be long. */
    void measured(long cpuNanos) {
        meanRequestNanos.updateAndGet(mean -> mean == 0 ? cpuNanos : mean + (cpuNanos - mean) / MEAN_OF);
    }

    long meanRequestNanos() {
        return meanRequestNanos.get();
    }

    /** Counts a request that begins, and returns the number of those in flight. {@link #leave} must follow. */
    public int enter() {
        return inFlight.incrementAndGet();
    }

    public void leave() {
        inFlight.decrementAndGet();
    }

    int inFlight() {
        return inFlight.get();
    }

    boolean isShed() { return shed; }

    void shed(boolean now) {
        shed = now;
    }
}
