package io.myriad.process;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A reentrant lock for a short critical section that every request passes on its virtual thread.
 *
 * <p>While the operating system has preempted the holder, other carriers run hundreds of threads into the lock. A monitor
 * or a plain lock then wakes them one by one, and each waits behind the scheduler's whole backlog before it can wake the
 * next, which adds up to tens of seconds. Here each waiter wakes itself, so all pass in one round of the scheduler.
 */
public final class BriefLock {
    /** About one time slice of the operating system. */
    private static final long WAIT_MILLIS = 5;
    private static final int SPINS = 64;

    /** Releases the lock when it is closed. */
    public interface Held extends AutoCloseable {
        @Override
        void close();
    }

    private final ReentrantLock lock = new ReentrantLock();
    private final Held held = lock::unlock;

    /** Acquires the lock. An interrupt does not end the wait, and stays set. */
    public Held hold() {
        for (int i = 0; i < SPINS; i++) {
            if (lock.tryLock()) {
                return held;
            }
            Thread.onSpinWait();
        }
        boolean interrupted = false;
        boolean acquired = false;
        while (!acquired) {
            try {
                acquired = lock.tryLock(WAIT_MILLIS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return held;
    }
}
