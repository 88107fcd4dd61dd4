package io.myriad.system.faults;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A clock that runs slower while more threads want to run than the machine has cores. Limits on this clock are
 * wall-clock limits on an idle machine, and allow for the wait for a core on a busy one.
 */
final class LoadClock {
    /** The clock must not stop, or a process that spins would never be found. */
    private static final int SLOWDOWN_MAX = 16;
    private static final long SAMPLE_NANOS = Duration.ofMillis(100).toNanos();

    private long wallNanos = System.nanoTime();
    private long sampledNanos = wallNanos;
    private double slowdown = 1;
    private long nanos;

    /** Returns the nanoseconds since its creation; more than any earlier call. */
    synchronized long now() {
        long wall = System.nanoTime();
        if (wall - sampledNanos > SAMPLE_NANOS) {
            sampledNanos = wall;
            // The thread that reads the number is one of them.
            slowdown = Math.clamp((runnableThreads() - 1.0) / Runtime.getRuntime().availableProcessors(), 1,
                    SLOWDOWN_MAX);
        }
        nanos += 1 + (long) ((wall - wallNanos) / slowdown);
        wallNanos = wall;
        return nanos;
    }

    /** Returns how many times slower than the wall clock it last ran. */
    synchronized double slowdown() {
        return slowdown;
    }

    private static int runnableThreads() {
        try {
            return Integer.parseInt(Files.readString(Path.of("/proc/loadavg")).split("[ /]", -1)[3]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lets wall-clock time pass, as the duration of a fault or between two polls. */
    static void pass(long millis) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(millis);
    }
}
