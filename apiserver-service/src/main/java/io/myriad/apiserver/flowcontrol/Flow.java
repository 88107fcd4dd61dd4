package io.myriad.apiserver.flowcontrol;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.authorization.Authorizer.Attributes;
import io.myriad.apiserver.share.Share;

/** A flow schema together with the priority level that its requests are assigned to. */
public final class Flow {
    private static final String LEADER_ELECTION = "leader-election";

    private final FlowSchema schema;
    private final Level level;
    private final FlowMetrics metrics;
    private final long salt;
    private final Share.Terms terms;

    Flow(FlowSchema schema, Level level, FlowMetrics metrics, long salt) {
        this.schema = schema;
        this.level = level;
        this.metrics = metrics;
        this.salt = hash(salt, schema.name());
        PriorityLevelConfiguration configuration = level.configuration;
        boolean servesNothing = !configuration.exempt() && configuration.queuing() == null
                && configuration.shares() == 0;
        this.terms = new Share.Terms(configuration.name(), level.seats.bounds().nominal(), servesNothing
                ? 0
                : schema.cpuLimit().map(cpu -> cpu.amount().doubleValue()).orElse(Double.POSITIVE_INFINITY));
    }

    /** The configuration and runtime state of a priority level. */
    record Level(PriorityLevelConfiguration configuration, PriorityLevel queueSet, LevelSeats seats,
            RetryDelay delay) {}

    /** The seats that a request occupies or is queued for, until it is closed. */
    public final class Seats implements AutoCloseable {
        private final PriorityLevel.Ticket ticket;
        private final int count;

        private Seats(PriorityLevel.Ticket ticket, int count) {
            this.ticket = ticket;
            this.count = count;
            if (!ticket.isQueued()) {
                begin();
            }
        }

        /** Whether the request has to {@link #await wait}. */
        public boolean isQueued() { return ticket.isQueued(); }

        /**
         * Waits until the request is dispatched.
         *
         * @param timeout the maximum wait; zero if the request cannot be allowed to wait
         * @return false if the request is rejected, in which case it holds no seats
         */
        public boolean await(Duration timeout) {
            if (!ticket.isQueued()) {
                return true;
            }
            metrics.waiting.incrementAndGet();
            metrics.waitingSeats.addAndGet(count);
            boolean seated = ticket.await(timeout.toNanos());
            metrics.waiting.decrementAndGet();
            metrics.waitingSeats.addAndGet(-count);
            if (seated) {
                begin();
            } else {
                metrics.waitedAndRejected.record(timeout);
                (timeout.isZero() ? metrics.queueFull : metrics.timedOut).increment();
            }
            return seated;
        }

        private void begin() {
            metrics.waited.record(ticket.waitedNanos(), TimeUnit.NANOSECONDS);
            metrics.dispatched.increment();
            metrics.executing.incrementAndGet();
            metrics.executingSeats.addAndGet(count);
        }

        /** Releases the seats. Idempotent. */
        @Override
        public void close() {
            long nanos = level.queueSet.finishRequest(ticket);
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

    /** Returns the name of the priority level. */
    public String levelName() {
        return level.configuration.name();
    }

    Level level() {
        return level;
    }

    public String schemaName() {
        return schema.name();
    }

    /** Returns the text that tells a request's flow from the other flows of the FlowSchema. */
    public String distinguisher(Attributes request) {
        return schema.distinguisher(request);
    }

    /** Returns the settings for each flow's share of the processors. */
    public Share.Terms terms() {
        return terms;
    }

    /**
     * Whether all requests are rejected: by a CPU limit of zero, or by a rejecting priority level without shares.
     * kube-apiserver runs the requests of such a level one at a time.
     */
    public boolean isBlocked() { return terms.limitCores() == 0; }

    /** Whether the priority level lets requests wait. */
    public boolean queues() {
        return level.configuration.queuing() != null;
    }

    public boolean isLeaderElection() { return level.configuration.name().equals(LEADER_ELECTION); }

    /** Passes on the response headers with the UIDs of the FlowSchema and the priority level, if they are stored. */
    public void identify(BiConsumer<String, String> headers) {
        if (!schema.uid().isEmpty()) {
            headers.accept("X-Kubernetes-Pf-Flowschema-Uid", schema.uid());
        }
        if (!level.configuration.uid().isEmpty()) {
            headers.accept("X-Kubernetes-Pf-Prioritylevel-Uid", level.configuration.uid());
        }
    }

    /**
     * Whether these requests are served even under overload: exempt requests, and leader election requests, which are
     * few and whose failure would add load.
     */
    public boolean bypassesLoadShedding() {
        return level.configuration.exempt() || isLeaderElection();
    }

    /** Returns the maximum seats for one request, so that expensive requests do not block all others. */
    public int maxSeats() {
        return level.seats.maxSeats();
    }

    /**
     * Occupies seats for a request, or enqueues it.
     *
     * @param seats the work estimate in seats
     * @return null if the request is rejected
     */
    public @Nullable Seats acquire(Attributes request, int seats) {
        PriorityLevel.Ticket ticket = level.queueSet.startRequest(hash(salt, schema.distinguisher(request)), seats,
                schema, request);
        if (ticket == null) {
            (level.configuration.queuing() == null ? metrics.concurrencyLimit : metrics.queueFull).increment();
            return null;
        }
        return new Seats(ticket, seats);
    }

    /**
     * Dispatches the renewal of a node's Lease without seats.
     *
     * @return null if too many renewals are executing, or one of the same Lease
     */
    public @Nullable Seats expedite(Attributes request, String lease) {
        PriorityLevel.Ticket ticket = level.queueSet.expedite(lease, schema, request);
        return ticket == null ? null : new Seats(ticket, 0);
    }

    /** Counts a request that was rejected for another reason than seats. */
    public void countRejection(boolean waited) {
        (waited ? metrics.timedOut : metrics.concurrencyLimit).increment();
    }

    /** Counts a rejection and returns its Retry-After value in seconds. A flood gets different ones, to spread it out. */
    public int retrySeconds() {
        int seconds = level.delay.reject();
        return seconds == 1 ? 1 : seconds / 2 + ThreadLocalRandom.current().nextInt(seconds + 1);
    }

    /** Hashes a flow distinguisher for shuffle sharding. The salt prevents clients from crafting collisions. */
    private static long hash(long salt, String text) {
        long hash = salt;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        }
        // Mix the bits with the finalizer of SplitMix64.
        hash = (hash ^ hash >>> 30) * 0xbf58476d1ce4e5b9L;
        hash = (hash ^ hash >>> 27) * 0x94d049bb133111ebL;
        return hash ^ hash >>> 31;
    }
}
