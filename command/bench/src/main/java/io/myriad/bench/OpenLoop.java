package io.myriad.bench;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * An open-loop load: starts operations at a constant rate, whether or not earlier ones have completed. Each gets its
 * scheduled start time, so latencies include the delay behind a stalled server (no coordinated omission).
 */
public final class OpenLoop {
    /** The length of the unmeasured warm-up, as a fraction of the measured duration. */
    private static final double WARM_UP_SHARE = 0.25;

    private final LongSupplier nanoTime;
    private final LongConsumer pause;

    OpenLoop(LongSupplier nanoTime, LongConsumer pause) {
        this.nanoTime = nanoTime;
        this.pause = pause;
    }

    /** Returns an instance that uses the system clock. */
    public static OpenLoop inRealTime() {
        return new OpenLoop(System::nanoTime, LockSupport::parkNanos);
    }

    /** The operation to repeat. */
    public interface Operation {
        /** Starts the operation. May block if too many are in flight. */
        void start(int number, long dueNanos) throws InterruptedException;
    }

    /**
     * Runs for the given duration.
     *
     * @param warm called once, when the warm-up ends
     * @return the number of operations started per second after the warm-up
     */
    public double run(long ratePerSecond, long millis, Runnable warm, Operation operation) throws InterruptedException {
        long count = Math.max(1, ratePerSecond * millis / 1_000);
        long warmUp = (long) (count * WARM_UP_SHARE);
        long start = nanoTime.getAsLong();
        long measuredFrom = start;
        for (long number = 0; number < warmUp + count; number++) {
            long due = start + number * TimeUnit.SECONDS.toNanos(1) / ratePerSecond;
            for (long left = due - nanoTime.getAsLong(); left > 0; left = due - nanoTime.getAsLong()) {
                pause.accept(left);
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
            }
            if (number == warmUp) {
                warm.run();
                measuredFrom = due;
            }
            operation.start((int) number, due);
        }
        long nextDue = start + (warmUp + count) * TimeUnit.SECONDS.toNanos(1) / ratePerSecond;
        return count * 1e9 / (Math.max(nextDue, nanoTime.getAsLong()) - measuredFrom);
    }
}
