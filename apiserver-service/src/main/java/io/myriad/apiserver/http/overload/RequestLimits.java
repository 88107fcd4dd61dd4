package io.myriad.apiserver.http.overload;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.flowcontrol.Flow;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.call.Stages;
import io.myriad.apiserver.share.Urgency;

/**
 * Acquires seats for a request according to its estimated cost. Watches hold their seats until they have sent their
 * initial events.
 *
 * <p>A queued request is a parked thread with its body. The queues of its priority level limit the number of such
 * requests, and a memory budget limits the size of their bodies.
 */
public final class RequestLimits {
    /** The number of listed objects per seat in the work estimate. */
    private static final int OBJECTS_PER_SEAT = 100;
    private static final int MAX_SEATS = 10;

    private final BodyBudget waitingBodies;
    private final Duration maxQueueWait;

    /**
     * @param waitingBodies the memory budget for the bodies of queued requests
     * @param maxQueueWait the maximum time a request is queued
     */
    public RequestLimits(BodyBudget waitingBodies, Duration maxQueueWait) {
        this.waitingBodies = waitingBodies;
        this.maxQueueWait = maxQueueWait;
    }

    /** The memory for the body of a queued request, until it is closed. */
    final class Waiting implements AutoCloseable {
        private final String user;
        private final int bytes;
        private final AtomicBoolean held;

        private Waiting(String user, int bytes) {
            this.user = user;
            this.bytes = bytes;
            this.held = new AtomicBoolean(waitingBodies.reserve(user, bytes));
        }

        /** Returns how long the request may be queued; zero if there is no memory for its body. */
        Duration limit() {
            return held.get() ? maxQueueWait : Duration.ZERO;
        }

        @Override
        public void close() {
            if (held.getAndSet(false)) {
                waitingBodies.release(user, bytes);
            }
        }
    }

    Waiting waiting(String user, int bodyBytes) {
        return new Waiting(user, bodyBytes <= LargeRequests.SMALL_BYTES ? 0 : bodyBytes);
    }

    /**
     * Acquires the request's seats, waiting if necessary. Returns false if it gets none.
     *
     * @param objects the number of objects that it will examine
     */
    boolean acquireSeats(HttpCall call, RequestInfo info, Authorizer.Attributes request, Flow flow, long objects) {
        Flow.Seats seats = call.context().urgency() == Urgency.HEARTBEAT
                && call.body().length <= LargeRequests.SMALL_BYTES && call.memory().admits()
                        ? flow.expedite(request, info.name())
                        : null;
        if (seats == null) {
            seats = acquire(call, request, flow, Math.clamp(Math.ceilDiv(objects, OBJECTS_PER_SEAT), 1, MAX_SEATS));
        }
        if (seats != null) {
            call.seats(seats);
        }
        return seats != null;
    }

    /**
     * Acquires seats at a time when the user has read enough of its responses. That is checked last, or all its queued
     * requests would start regardless.
     */
    private Flow.@Nullable Seats acquire(HttpCall call, Authorizer.Attributes request, Flow flow, int wanted) {
        String user = request.user().name();
        long deadlineNanos = System.nanoTime() + maxQueueWait.toNanos();
        while (true) {
            Flow.Seats seats = flow.acquire(request, Math.min(wanted, flow.maxSeats()));
            if (seats == null || seats.isQueued() && !await(seats::await, deadlineNanos, user, call)) {
                return null;
            }
            if (flow.bypassesLoadShedding() || call.memory().admits()) {
                return seats;
            }
            seats.close();
            if (!await(call.memory()::awaitAdmission, deadlineNanos, user, call)) {
                return null;
            }
        }
    }

    /** @param wait waits for at most the given time, and returns whether it succeeded */
    private boolean await(Predicate<Duration> wait, long deadlineNanos, String user, HttpCall call) {
        long start = System.nanoTime();
        try (Waiting waiting = waiting(user, call.body().length)) {
            return wait.test(Duration.ofNanos(Math.clamp(deadlineNanos - start, 0, waiting.limit().toNanos())));
        } finally {
            call.stages().add(Stages.Stage.QUEUE, System.nanoTime() - start);
        }
    }
}
