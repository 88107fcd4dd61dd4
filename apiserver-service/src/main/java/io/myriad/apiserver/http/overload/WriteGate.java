package io.myriad.apiserver.http.overload;

import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;

import io.myriad.api.wait.FairQueue;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.process.BriefLock;

/**
 * Starts writes in the order of their {@link WritePriority}, within which namespaces take turns. It only delays them: a write that has waited too long, or
 * finds its queue full, starts anyway. No priority starves, and slow webhooks cannot block the gate. While requests wait
 * for a processor, writes wait longer, since starting more of them would only delay all others. Thread-safe.
 */
public final class WriteGate {
    /** The longest wait while the processors are not busy: below the one second from which a request is logged as slow. */
    public static final Duration MAX_WAIT = Duration.ofMillis(750);
    /** While the processors are busy, a write waits up to this many times {@link #MAX_WAIT}. */
    static final int MAX_WAITS = 8;
    /** The number of requests per core that wait for a processor, from which the processors count as busy. */
    public static final int BUSY_BACKLOG = 16;
    /** Enough for a write of each kubelet in a large cluster. */
    private static final int MAX_QUEUE_LENGTH = 8_192;
    private static final WritePriority[] PRIORITIES = WritePriority.values();

    private final WriteOrder order;
    private final BriefLock lock = new BriefLock();
    private final int cores;
    private final LongSupplier backlog;
    private final long maxWaitNanos;
    private final Map<WritePriority, FairQueue<CountDownLatch>> queues = new EnumMap<>(WritePriority.class);
    /** The sum of the weights of the in-flight writes. They are powers of two, so it is exact. */
    private double inFlight;

    /**
     * @param cores the number of processors, to which the limits on in-flight writes are proportional
     * @param backlog the number of requests that wait for a processor
     */
    public WriteGate(WriteOrder order, int cores, LongSupplier backlog, Duration maxWait, MeterRegistry registry) {
        this.order = order;
        this.cores = cores;
        this.backlog = backlog;
        this.maxWaitNanos = maxWait.toNanos();
        for (WritePriority priority : EnumSet.complementOf(EnumSet.of(WritePriority.HEARTBEAT))) {
            Gauge.builder("myriad_waiting_writes", () -> waiting(priority))
                    .tag("priority", priority.name().toLowerCase(Locale.ROOT)).register(registry);
        }
    }

    /**
     * Waits until a request may start. Large bodies never wait here, because no memory budget would cover them.
     *
     * @param level the name of the request's priority level
     * @return the priority with which {@link #leave} must follow, or null if the request is not counted
     */
    public @Nullable WritePriority enter(RequestInfo info, String level, int bodyBytes) {
        WritePriority priority = bodyBytes > LargeRequests.SMALL_BYTES ? null : order.priorityOf(info, level);
        if (priority != null) {
            enter(priority, info.namespace());
        }
        return priority;
    }

    void enter(WritePriority priority, String namespace) {
        CountDownLatch turn = enqueue(priority, namespace);
        try {
            int waits = 0;
            do {
                if (turn == null || turn.await(maxWaitNanos, TimeUnit.NANOSECONDS)) {
                    return;
                }
            } while (++waits < MAX_WAITS && backlog.getAsLong() >= (long) BUSY_BACKLOG * cores);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the request has timed out, which its next blocking call reports
        }
        try (var _ = lock.hold()) {
            if (queue(priority).remove(namespace, turn)) {
                inFlight += priority.weight();
            }
        }
    }

    private @Nullable CountDownLatch enqueue(WritePriority priority, String namespace) {
        try (var _ = lock.hold()) {
            FairQueue<CountDownLatch> queue = queue(priority);
            if (inFlight < priority.inFlightLimit(cores) || queue.size() == MAX_QUEUE_LENGTH) {
                inFlight += priority.weight();
                return null;
            }
            CountDownLatch turn = new CountDownLatch(1);
            queue.add(namespace, turn);
            return turn;
        }
    }

    /** Ends a counted request, and starts the next one if its priority allows. */
    public void leave(WritePriority ended) {
        CountDownLatch turn = next(ended);
        if (turn != null) {
            turn.countDown();
        }
    }

    private @Nullable CountDownLatch next(WritePriority ended) {
        try (var _ = lock.hold()) {
            inFlight -= ended.weight();
            for (WritePriority priority : PRIORITIES) {
                FairQueue<CountDownLatch> queue = queue(priority);
                if (inFlight < priority.inFlightLimit(cores) && queue.size() > 0) {
                    inFlight += priority.weight();
                    return queue.poll();
                }
            }
            return null;
        }
    }

    int waiting(WritePriority priority) {
        try (var _ = lock.hold()) {
            return queue(priority).size();
        }
    }

    private FairQueue<CountDownLatch> queue(WritePriority priority) {
        return queues.computeIfAbsent(priority, _ -> new FairQueue<>());
    }
}
