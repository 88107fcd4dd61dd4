package io.myriad.apiserver.http.overload;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.myriad.api.batch.Batch;

/**
 * Limits the concurrent processing of large request bodies, because the decoded and encoded forms of an object take
 * several times the memory of its text. Requests over the limit wait, including those of administrators. Thread-safe.
 */
public final class LargeRequests {
    /** Bodies up to this size are not counted, since the limit on in-flight requests bounds their total. */
    static final int SMALL_BYTES = Batch.MAX_BODY_BYTES;
    /** The memory needed to process a body, as a multiple of its size. */
    private static final int FACTOR = 10;

    private final int kibibytes;
    private final Semaphore free;
    private final Duration timeout;

    /** @param bytes the total memory budget */
    public LargeRequests(long bytes, Duration timeout) {
        this.kibibytes = (int) Math.clamp(bytes >> 10, 1, Integer.MAX_VALUE);
        this.free = new Semaphore(kibibytes, true);
        this.timeout = timeout;
    }

    /**
     * Reserves memory for processing a body, waiting if necessary. A body larger than the budget runs alone.
     *
     * @return the amount to release later, or -1 on timeout
     */
    public int reserve(int bodyBytes) {
        if (bodyBytes <= SMALL_BYTES) {
            return 0;
        }
        int wanted = (int) Math.min(kibibytes, (long) bodyBytes * FACTOR >> 10);
        try {
            return free.tryAcquire(wanted, timeout.toNanos(), TimeUnit.NANOSECONDS) ? wanted : -1;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return -1;
        }
    }

    public void release(int taken) {
        free.release(taken);
    }
}
