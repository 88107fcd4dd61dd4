package io.myriad.apiserver.http.overload;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits the concurrent processing of large request bodies, because the decoded and encoded forms of an object take
 * several times the memory of its text. Requests over the limit wait, including those of administrators. Thread-safe.
 */
public final class LargeRequests {
    /** Bodies up to this size are not counted: the number of requests bounds them. */
    static final int SMALL_BYTES = 8 << 10;
    /** What is made of a body, as a multiple of it. */
    private static final int FACTOR = 10;

    private final int kibibytes;
    private final Semaphore free;
    private final Duration patience;

    /** @param bytes how much may be in use */
    public LargeRequests(long bytes, Duration patience) {
        this.kibibytes = (int) Math.clamp(bytes >> 10, 1, Integer.MAX_VALUE);
        this.free = new Semaphore(kibibytes, true);
        this.patience = patience;
    }

    /**
     * Takes what a request with such a body needs; the largest one has everything to itself, if need be. May wait.
     *
     * @return what is to be given back, or -1 when there was none for too long
     */
    public int take(int bodyBytes) {
        if (bodyBytes <= SMALL_BYTES) {
            return 0;
        }
        int wanted = (int) Math.min(kibibytes, (long) bodyBytes * FACTOR >> 10);
        try {
            return free.tryAcquire(wanted, patience.toNanos(), TimeUnit.NANOSECONDS) ? wanted : -1;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return -1;
        }
    }

    public void give(int taken) {
        free.release(taken);
    }
}
