package io.myriad.apiserver.flowcontrol;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.authorization.Authorizer.Attributes;

/** Where the requests of a flow schema go: a priority level. */
public final class Flow {
    private static final String LEADER_ELECTION = "leader-election";

    private final FlowSchema schema;
    private final Level level;
    private final FlowMetrics metrics;
    private final long salt;

    Flow(FlowSchema schema, Level level, FlowMetrics metrics, long salt) {
        this.schema = schema;
        this.level = level;
        this.metrics = metrics;
        this.salt = hash(salt, schema.name());
    }

    /** What belongs to a priority level. */
    record Level(PriorityLevelConfiguration configuration, PriorityLevel places, LevelSeats seats, RetryDelay delay) {}

    /** The seats of a request, until they are given back. It may have to wait for them first. */
    public final class Seats implements AutoCloseable {
        private final PriorityLevel.Ticket ticket;
        private final int count;

        private Seats(PriorityLevel.Ticket ticket, int count) {
            this.ticket = ticket;
            this.count = count;
            if (!ticket.waits()) {
                begin();
            }
        }

        /** Whether the request has to {@link #await wait}. */
        public boolean waits() {
            return ticket.waits();
        }

        /**
         * Waits until the request may be served.
         *
         * @param patience for how long at most; zero if there is no room for it to wait
         * @return false if it is rejected; it has no seats then
         */
        public boolean await(Duration patience) {
            if (!ticket.waits()) {
                return true;
            }
            metrics.waiting.incrementAndGet();
            metrics.waitingSeats.addAndGet(count);
            boolean seated = ticket.await(patience.toNanos());
            metrics.waiting.decrementAndGet();
            metrics.waitingSeats.addAndGet(-count);
            if (seated) {
                begin();
            } else {
                metrics.waitedInVain.record(patience);
                (patience.isZero() ? metrics.queueFull : metrics.timedOut).increment();
            }
            return seated;
        }

        private void begin() {
            metrics.waited.record(ticket.waitedNanos(), TimeUnit.NANOSECONDS);
            metrics.dispatched.increment();
            metrics.executing.incrementAndGet();
            metrics.executingSeats.addAndGet(count);
        }

        /** Gives the seats back, once. */
        @Override
        public void close() {
            long nanos = level.places.leave(ticket);
            if (nanos >= 0) {
                metrics.executing.decrementAndGet();
                metrics.executingSeats.addAndGet(-count);
                metrics.served.record(nanos, TimeUnit.NANOSECONDS);
            }
        }
    }

    FlowSchema schema() {
        return schema;
    }

    Level level() {
        return level;
    }

    /** The UID of the FlowSchema, empty if it is not stored. */
    public String schemaUid() {
        return schema.uid();
    }

    /** The UID of the PriorityLevelConfiguration, empty if it is not stored. */
    public String levelUid() {
        return level.configuration.uid();
    }

    /**
     * Whether even an overloaded server serves its requests. Those of leader elections are few, and a change of leaders would add
     * to the load.
     */
    public boolean isVital() {
        return level.configuration.exempt() || level.configuration.name().equals(LEADER_ELECTION);
    }

    /** The most seats that a single request should have, so that large ones do not stop all others. */
    public int widest() {
        return level.seats.widest();
    }

    /**
     * Takes seats for a request, or a place in a queue for them.
     *
     * @param seats how many, as an estimate of its cost
     * @return null if the request is rejected
     */
    public @Nullable Seats take(Attributes request, int seats) {
        PriorityLevel.Ticket ticket = level.places.enter(hash(salt, schema.flow(request)), seats, schema, request);
        if (ticket == null) {
            (level.configuration.queuing() == null ? metrics.concurrencyLimit : metrics.queueFull).increment();
            return null;
        }
        return new Seats(ticket, seats);
    }

    /** After how many seconds a request that was rejected now may come again. */
    public int retrySeconds() {
        return level.delay.reject();
    }

    /** Spreads flows over queues; the salt keeps clients from choosing names that meet others there. */
    private static long hash(long salt, String text) {
        long hash = salt;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        }
        // The finalizer of SplitMix64.
        hash = (hash ^ hash >>> 30) * 0xbf58476d1ce4e5b9L;
        hash = (hash ^ hash >>> 27) * 0x94d049bb133111ebL;
        return hash ^ hash >>> 31;
    }
}
