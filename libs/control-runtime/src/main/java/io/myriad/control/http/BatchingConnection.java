package io.myriad.control.http;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.batch.Batch;

/**
 * Sends frequent writes in batches while others are in flight, once the server has announced that it accepts batches.
 * A client that sends few requests at a time is not delayed. Thread-safe.
 */
public final class BatchingConnection implements ServerConnection {
    /** The longest time that a write waits for others. */
    public static final long MAX_DELAY_MILLIS = 10;
    /** The number of in-flight writes from which further ones are batched. */
    static final int MIN_IN_FLIGHT = 4;
    /** How long batches are not used after one was rejected. The server or its proxy may be reconfigured meanwhile. */
    static final Duration REJECTED_PAUSE = Duration.ofMinutes(10);
    /** The status codes that say nothing about the support for batches. */
    private static final Set<Integer> TEMPORARY = Set.of(401, 408, 429);
    private static final Logger log = LoggerFactory.getLogger(BatchingConnection.class);

    private final ServerConnection connection;
    private final Executor threads;
    private final Executor later;
    private final LongSupplier nanoTime;
    private final boolean always;
    /** The queued writes, by the headers that a batch shares. */
    private final Map<List<String>, List<QueuedWrite>> queues = new HashMap<>();
    private int queued;
    /** The number of queued and in-flight writes. */
    private int pending;
    private boolean flushScheduled;
    private volatile boolean announced;
    private volatile long batchFromNanos;

    /**
     * @param threads runs receivers, which may block
     * @param later runs a task after {@link #MAX_DELAY_MILLIS}
     * @param always whether a write waits for others even if few are in flight
     */
    public BatchingConnection(ServerConnection connection, Executor threads, Executor later, LongSupplier nanoTime,
            boolean always) {
        this.always = always;
        this.connection = connection;
        this.threads = threads;
        this.later = later;
        this.nanoTime = nanoTime;
        this.batchFromNanos = nanoTime.getAsLong();
    }

    @Override
    public boolean isBatching() { return announced && !isPaused(); }

    private boolean isPaused() { return nanoTime.getAsLong() - batchFromNanos < 0; }

    @Override
    public HttpCall send(HttpRequest request, HttpReceiver receiver) {
        if (isPaused() || !Batch.allows(request.method(), request.target(), request.body().length)) {
            return connection.send(request, receiver);
        }
        QueuedWrite write = new QueuedWrite(request, receiver, this::ended);
        List<QueuedWrite> due = enqueue(write);
        if (due != null) {
            start(due);
        }
        return write;
    }

    /** Queues a write, and returns the writes to send now, if any. */
    private synchronized @Nullable List<QueuedWrite> enqueue(QueuedWrite write) {
        List<QueuedWrite> batch = queues.computeIfAbsent(write.sharedFields(), _ -> new ArrayList<>());
        batch.add(write);
        pending++;
        queued++;
        if (!announced || isAlmostIdle() || batch.size() == Batch.MAX_WRITES) {
            queues.remove(write.sharedFields());
            queued -= batch.size();
            return batch;
        }
        if (!flushScheduled) {
            flushScheduled = true;
            later.execute(() -> flush(true));
        }
        return null;
    }

    private boolean isAlmostIdle() { return !always && pending - queued < MIN_IN_FLIGHT; }

    private void ended() {
        synchronized (this) {
            pending--;
            if (queued == 0 || !isAlmostIdle()) {
                return;
            }
        }
        flush(false);
    }

    private void flush(boolean scheduled) {
        List<List<QueuedWrite>> due;
        synchronized (this) {
            flushScheduled &= !scheduled;
            due = List.copyOf(queues.values());
            queues.clear();
            queued = 0;
        }
        due.forEach(this::start);
    }

    private void start(List<QueuedWrite> writes) {
        List<QueuedWrite> wanted = writes.stream().filter(QueuedWrite::isPending).toList();
        if (wanted.size() > 1 && isBatching()) {
            new BatchCall(wanted, threads, status -> resend(wanted, status)).send(connection);
        } else {
            wanted.forEach(this::sendAlone);
        }
    }

    private void sendAlone(QueuedWrite write) {
        write.sendAlone(connection, announced ? null : () -> announced = true);
    }

    /** Sends the writes of a rejected batch one by one, and for a while all others if a proxy may forward no batches. */
    private void resend(List<QueuedWrite> writes, int status) {
        if (!TEMPORARY.contains(status) && !isPaused()) {
            batchFromNanos = nanoTime.getAsLong() + REJECTED_PAUSE.toNanos();
            log.warn("POST {} was rejected with status {}, sending writes one by one for {} minutes", Batch.PATH,
                    status,
                    REJECTED_PAUSE.toMinutes());
        }
        writes.stream().filter(QueuedWrite::isPending).forEach(this::sendAlone);
    }

    @Override
    public boolean isRemote() { return connection.isRemote(); }

    @Override
    public boolean ping() {
        return connection.ping();
    }

    @Override
    public int capacity() {
        return connection.capacity();
    }

    @Override
    public void close() {
        connection.close();
        flush(false); // The closed connection fails them.
    }
}
