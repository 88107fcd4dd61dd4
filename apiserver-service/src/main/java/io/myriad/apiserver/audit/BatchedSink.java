package io.myriad.apiserver.audit;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.locks.LockSupport;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Buffers events and forwards them in batches from a thread of its own, so that requests never wait. Events are
 * dropped when the buffer is full.
 */
final class BatchedSink implements AuditSink {
    /**
     * The batching settings.
     *
     * @param queue the buffer size in events
     * @param size the maximum batch size
     * @param maxWait the maximum wait for a batch to fill
     * @param perSecond the maximum number of batches per second, or 0 for no limit
     * @param burst the burst size of that rate limit
     */
    public record Settings(int queue, int size, Duration maxWait, double perSecond, int burst) {}

    private static final Logger log = LoggerFactory.getLogger(BatchedSink.class);
    private static final long CLOSE_MILLIS = 5_000;
    /** The polling interval while waiting. */
    private static final long POLL_NANOS = 50_000_000;

    private final Settings settings;
    private final AuditSink next;
    private final BlockingQueue<byte[]> waiting;
    private final Thread thread;
    private volatile boolean closed;

    BatchedSink(Settings settings, AuditSink next) {
        this.settings = settings;
        this.next = next;
        this.waiting = new ArrayBlockingQueue<>(settings.queue());
        this.thread = Thread.ofPlatform().daemon().name("audit-batches").start(this::run);
    }

    @Override
    public void write(List<byte[]> events) throws IOException {
        for (byte[] event : events) {
            if (closed || !waiting.offer(event)) {
                throw new IOException("audit queue is full (" + settings.queue() + " events)");
            }
        }
    }

    private void run() {
        double allowance = settings.burst();
        long beforeNanos = System.nanoTime();
        while (!closed || !waiting.isEmpty()) {
            List<byte[]> batch = nextBatch();
            if (batch.isEmpty()) {
                continue;
            }
            if (settings.perSecond() > 0) {
                long now = System.nanoTime();
                allowance = Math.min(settings.burst(), allowance + (now - beforeNanos) / 1e9 * settings.perSecond());
                beforeNanos = now;
                if (allowance < 1 && !closed) {
                    pause((long) ((1 - allowance) / settings.perSecond() * 1e9));
                }
                allowance--;
            }
            try {
                next.write(batch);
            } catch (IOException e) {
                log.error("Dropped {} audit events: {}", batch.size(), e.getMessage());
            } catch (RuntimeException | Error e) {
                log.error("Dropped {} audit events", batch.size(), e);
            }
        }
    }

    /** Sleeps, but returns early on close, so that the remaining events are flushed immediately. */
    private void pause(long nanos) {
        long deadline = System.nanoTime() + nanos;
        for (long left = nanos; left > 0 && !closed; left = deadline - System.nanoTime()) {
            LockSupport.parkNanos(this, Math.min(left, POLL_NANOS));
        }
    }

    /** Collects the next batch until it is full or the maximum wait has passed. */
    private List<byte[]> nextBatch() {
        List<byte[]> batch = new ArrayList<>();
        long deadline = System.nanoTime() + settings.maxWait().toNanos();
        while (batch.size() < settings.size()) {
            byte[] event = waiting.poll();
            if (event != null) {
                batch.add(event);
                continue;
            }
            long left = deadline - System.nanoTime();
            if (closed || left <= 0 && !batch.isEmpty()) {
                break;
            }
            LockSupport.parkNanos(this, left <= 0 ? POLL_NANOS : Math.min(left, POLL_NANOS));
        }
        return batch;
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
        try {
            thread.join(CLOSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        next.close();
    }
}
