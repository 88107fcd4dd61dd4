package io.myriad.control.client;

import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * The timer of all API clients and informers in this process, which may have thousands of them. Each task runs on a new
 * virtual thread, so that it can block without delaying the others. Thread-safe.
 */
public final class ClientTimer {
    /** The timer's thread ends when no task has been scheduled for this long. */
    private static final long IDLE_SECONDS = 10;
    private static final ThreadFactory TASK_THREADS = Thread.ofVirtual().name("api-client-task").factory();
    private static final ScheduledThreadPoolExecutor TIMER = timer();

    private ClientTimer() {}

    private static ScheduledThreadPoolExecutor timer() {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1,
                Thread.ofPlatform().daemon().name("api-client-timer").factory());
        timer.setRemoveOnCancelPolicy(true);
        timer.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        return timer;
    }

    /** Runs a task after a delay, unless the returned future is cancelled first. */
    public static Future<?> after(long delayNanos, Runnable task) {
        return TIMER.schedule(() -> TASK_THREADS.newThread(task).start(), delayNanos, TimeUnit.NANOSECONDS);
    }

    /** Like {@link #after(long, Runnable)}, but runs the task on the given executor. */
    static Future<?> after(long delayNanos, Executor threads, Runnable task) {
        return TIMER.schedule(() -> threads.execute(task), delayNanos, TimeUnit.NANOSECONDS);
    }

    /** Runs a task periodically, until the returned future is cancelled. Runs of a slow task overlap. */
    static Future<?> every(long intervalMillis, Runnable task) {
        return TIMER.scheduleWithFixedDelay(() -> TASK_THREADS.newThread(task).start(), intervalMillis, intervalMillis,
                TimeUnit.MILLISECONDS);
    }
}
