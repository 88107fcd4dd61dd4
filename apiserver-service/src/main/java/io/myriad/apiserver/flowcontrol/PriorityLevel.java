package io.myriad.apiserver.flowcontrol;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.authorization.Authorizer.Attributes;
import io.myriad.apiserver.flowcontrol.PriorityLevelConfiguration.Queuing;
import io.myriad.process.BriefLock;

/**
 * The seats of a priority level and the queues of requests waiting for them (upstream's queue set).
 *
 * <p>Shuffle sharding deals each flow a hand of queues, so that a flow that fills its queues leaves room for most
 * others. Fair queuing dispatches from the queue with the earliest virtual finish time: the level's virtual clock
 * tracks the fair share of service per queue, and each queue tracks the service it has received. Executing requests are
 * charged their elapsed time plus {@link #EXPECTED_NANOS}.
 *
 * <p>Thread-safe. While no request waits, the cost is independent of the number of queues.
 */
final class PriorityLevel {
    private static final double EXPECTED_NANOS = 3e6;
    /** The Lease renewals that 10,000 nodes send in two seconds. */
    private static final int MAX_EXPEDITED = 2_048;
    private static final FlowQueue[] NONE = {};

    /**
     * A snapshot of the level, for debugging.
     *
     * @param queues empty if the level does not queue
     * @param requests the waiting and executing requests
     * @param outcomes the request count per {@link Outcome}, by ordinal
     */
    record Snapshot(List<QueueState> queues, List<RequestState> requests, List<Long> outcomes) {}

    enum Outcome {
        DISPATCHED, REJECTED, TIMED_OUT, CANCELLED
    }

    /**
     * @param due the queue's next dispatch time on the virtual clock, in seat-nanoseconds
     * @param waitingWork the estimated work of the waiting requests, in seat-nanoseconds
     */
    record QueueState(int waiting, int waitingSeats, int executing, int executingSeats, double due,
            double waitingWork) {}

    /**
     * @param queue the index of the request's queue, or -1
     * @param place its position in the queue, or -1 if it is executing
     */
    record RequestState(FlowSchema schema, Attributes request, int queue, int place, int seats, long ageNanos,
            long servedNanos) {}

    private static final class FlowQueue {
        private final ArrayDeque<Ticket> waiting = new ArrayDeque<>(0);
        private int waitingSeats;
        private int executing;
        private int executingSeats;
        /**
         * The sum of start time times seats over the executing requests. Overflow is harmless: only differences are
         * used.
         */
        private long starts;
        /** The virtual time of the next dispatch, excluding the elapsed time of executing requests. */
        private double due;

        private boolean isIdle() { return executing == 0 && waiting.isEmpty(); }
    }

    /** A request that is waiting or executing. */
    final class Ticket {
        private final long flow;
        private final int seats;
        private final FlowSchema schema;
        private final Attributes request;
        private final double arrival = clock;
        private final long arrivalNanos = nowNanos;
        private final @Nullable CountDownLatch turn;
        private @Nullable FlowQueue queue;
        private @Nullable String expeditedAs;
        private boolean seated;
        private long startNanos;
        /** Links in the list of executing requests. */
        private @Nullable Ticket before;
        private @Nullable Ticket after;

        private Ticket(long flow, int seats, FlowSchema schema, Attributes request, boolean waits) {
            this.flow = flow;
            this.seats = seats;
            this.schema = schema;
            this.request = request;
            this.turn = waits ? new CountDownLatch(1) : null;
        }

        /** Whether the request was enqueued rather than dispatched immediately. */
        boolean isQueued() {
            return turn != null;
        }

        /** Returns how long the request waited before it was dispatched. */
        long waitedNanos() {
            return startNanos - arrivalNanos;
        }

        boolean isSeated() {
            try (var _ = lock.hold()) {
                return seated;
            }
        }

        /** Waits for the request to be dispatched. Returns false on timeout, which invalidates the ticket. */
        boolean await(long timeoutNanos) {
            if (turn == null) {
                return true;
            }
            try {
                return turn.await(timeoutNanos, TimeUnit.NANOSECONDS)
                        || !cancel(this, timeoutNanos == 0 ? Outcome.REJECTED : Outcome.TIMED_OUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                if (!cancel(this, Outcome.CANCELLED)) {
                    finishRequest(this);
                }
                return false;
            }
        }
    }

    private final LongSupplier nanoTime;
    private final BriefLock lock = new BriefLock();
    private final SeatDemand demand = new SeatDemand();
    private final Set<String> expedited = new HashSet<>();
    private boolean exempt;
    private boolean queuing;
    private int lengthLimit;
    private int[] hand = {};
    private FlowQueue[] queues = NONE;
    private int limit;

    private long nowNanos;
    private double clock;
    private int seatsInUse;
    private int executing;
    private int waitingSeats;
    private int waiting;
    private int busyQueues;
    private int dealt;
    private int lastServed;
    private @Nullable Ticket served;
    private final long[] outcomes = new long[Outcome.values().length];

    PriorityLevel(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.nowNanos = nanoTime.getAsLong();
    }

    /** Applies a configuration. Waiting requests keep their order within a flow if the number of queues changes. */
    void configure(PriorityLevelConfiguration configuration) {
        try (var _ = lock.hold()) {
            advance();
            exempt = configuration.exempt();
            Queuing wanted = configuration.queuing();
            queuing = wanted != null;
            if (wanted == null) {
                return; // keep the queues, so that waiting requests are still dispatched
            }
            lengthLimit = wanted.lengthLimit();
            if (wanted.queues() == queues.length && wanted.handSize() == hand.length) {
                return;
            }
            FlowQueue[] old = queues;
            hand = new int[wanted.handSize()];
            queues = new FlowQueue[wanted.queues()];
            lastServed = 0;
            for (int i = 0; i < queues.length; i++) {
                queues[i] = new FlowQueue();
            }
            for (FlowQueue queue : old) {
                if (!queue.waiting.isEmpty()) {
                    queue.waiting.forEach(ticket -> enqueue(ticket, choose(ticket.flow)));
                    queue.waiting.clear();
                    busyQueues -= queue.isIdle() ? 1 : 0;
                }
            }
        }
    }

    /** Sets the current concurrency limit. */
    void limit(int seats) {
        try (var _ = lock.hold()) {
            advance();
            limit = seats;
            dispatch();
        }
    }

    /**
     * Dispatches, enqueues or rejects a new request.
     *
     * @param flow the hash of the request's flow
     * @param schema the flow schema that matched
     * @return null if the request is rejected
     */
    @Nullable
    Ticket startRequest(long flow, int seats, FlowSchema schema, Attributes request) {
        try (var _ = lock.hold()) {
            advance();
            if (exempt || !queuing) {
                if (!exempt && !hasRoom(seats)) {
                    outcomes[Outcome.REJECTED.ordinal()]++;
                    return null;
                }
                Ticket ticket = new Ticket(flow, seats, schema, request, false);
                seat(ticket);
                return ticket;
            }
            FlowQueue queue = choose(flow);
            if (waiting == 0 && seatsInUse < limit && hasRoom(seats)) {
                Ticket ticket = new Ticket(flow, seats, schema, request, false);
                join(ticket, queue);
                seat(ticket);
                return ticket;
            }
            if (queue.waiting.size() >= lengthLimit) {
                outcomes[Outcome.REJECTED.ordinal()]++;
                return null;
            }
            Ticket ticket = new Ticket(flow, seats, schema, request, true);
            enqueue(ticket, queue);
            waiting++;
            waitingSeats += seats;
            dispatch();
            return ticket;
        }
    }

    /**
     * Dispatches a request at once and without seats, whatever the limit and the queues.
     *
     * @param key identifies requests of which only one at a time is dispatched in this way
     * @return null if such a request with this key is executing, or {@link #MAX_EXPEDITED} with any keys
     */
    @Nullable
    Ticket expedite(String key, FlowSchema schema, Attributes request) {
        try (var _ = lock.hold()) {
            if (expedited.size() == MAX_EXPEDITED || !expedited.add(key)) {
                return null;
            }
            advance();
            Ticket ticket = new Ticket(0, 0, schema, request, false);
            ticket.expeditedAs = key;
            seat(ticket);
            return ticket;
        }
    }

    /**
     * Releases the seats of a finished request and dispatches waiting ones.
     *
     * @return its execution time in nanoseconds, or -1 if it holds no seats
     */
    long finishRequest(Ticket ticket) {
        try (var _ = lock.hold()) {
            if (!ticket.seated) {
                return -1;
            }
            ticket.seated = false;
            expedited.remove(ticket.expeditedAs);
            unlink(ticket);
            advance();
            executing--;
            seatsInUse -= ticket.seats;
            FlowQueue queue = ticket.queue;
            if (queue != null) {
                queue.executing--;
                queue.executingSeats -= ticket.seats;
                queue.starts -= ticket.seats * ticket.startNanos;
                queue.due += ticket.seats * (nowNanos - ticket.startNanos - EXPECTED_NANOS);
                settle(queue);
            }
            dispatch();
            return nowNanos - ticket.startNanos;
        }
    }

    /** Removes a request from its queue. Returns false if it has already been dispatched. */
    private boolean cancel(Ticket ticket, Outcome reason) {
        try (var _ = lock.hold()) {
            FlowQueue queue = ticket.queue;
            if (ticket.seated || queue == null) {
                return false;
            }
            advance();
            outcomes[reason.ordinal()]++;
            queue.waiting.remove(ticket);
            dequeue(ticket, queue);
            settle(queue);
            dispatch();
            return true;
        }
    }

    private void unlink(Ticket ticket) {
        Ticket before = ticket.before;
        Ticket after = ticket.after;
        if (before == null) {
            served = after;
        } else {
            before.after = after;
        }
        if (after != null) {
            after.before = before;
        }
        ticket.before = null;
        ticket.after = null;
    }

    private boolean hasRoom(int seats) {
        // A request wider than the limit runs alone.
        return executing == expedited.size() || seatsInUse + seats <= limit;
    }

    /** Advances the virtual clock; must be called before every state change. */
    private void advance() {
        long now = nanoTime.getAsLong();
        long elapsed = now - nowNanos;
        nowNanos = now;
        int wanted = seatsInUse + waitingSeats;
        demand.add(wanted, elapsed);
        if (busyQueues > 0) {
            clock += (double) elapsed * Math.min(wanted, limit) / busyQueues;
        }
    }

    /** Returns the queue with the least waiting work in the flow's hand. */
    private FlowQueue choose(long flow) {
        ShuffleSharding.deal(flow, queues.length, hand);
        // Rotate the starting position, so that flows with overlapping hands do not all prefer the same queue.
        dealt = (dealt + 1) % hand.length;
        FlowQueue best = queues[hand[dealt]];
        for (int i = 1; i < hand.length && best.waitingSeats > 0; i++) {
            FlowQueue other = queues[hand[(dealt + i) % hand.length]];
            best = other.waitingSeats < best.waitingSeats ? other : best;
        }
        return best;
    }

    private void join(Ticket ticket, FlowQueue queue) {
        if (queue.isIdle()) {
            // A newly active queue starts no later than the first backlogged one, even if that lags the virtual clock.
            int first = waiting == 0 ? -1 : next();
            queue.due = first < 0 ? clock : Math.min(clock, due(queues[first]));
            busyQueues++;
        }
        ticket.queue = queue;
    }

    private void enqueue(Ticket ticket, FlowQueue queue) {
        join(ticket, queue);
        queue.waiting.add(ticket);
        queue.waitingSeats += ticket.seats;
    }

    private void dequeue(Ticket ticket, FlowQueue queue) {
        queue.waitingSeats -= ticket.seats;
        waitingSeats -= ticket.seats;
        waiting--;
    }

    private void seat(Ticket ticket) {
        ticket.seated = true;
        ticket.startNanos = nowNanos;
        ticket.after = served;
        if (served != null) {
            served.before = ticket;
        }
        served = ticket;
        outcomes[Outcome.DISPATCHED.ordinal()]++;
        executing++;
        seatsInUse += ticket.seats;
        FlowQueue queue = ticket.queue;
        if (queue != null) {
            queue.executing++;
            queue.executingSeats += ticket.seats;
            queue.starts += ticket.seats * nowNanos;
            queue.due += ticket.seats * EXPECTED_NANOS;
        }
        if (ticket.turn != null) {
            ticket.turn.countDown();
        }
    }

    /** Prevents a queue from accumulating credit from before its next request arrived. */
    private void settle(FlowQueue queue) {
        Ticket next = queue.waiting.peek();
        if (next != null) {
            queue.due += Math.max(0, next.arrival - due(queue));
        } else if (queue.executing == 0) {
            busyQueues--;
        }
    }

    private double due(FlowQueue queue) {
        return queue.due + (queue.executingSeats * nowNanos - queue.starts);
    }

    private void dispatch() {
        while (waiting > 0 && seatsInUse < limit) {
            int index = next();
            FlowQueue queue = queues[index];
            Ticket ticket = queue.waiting.element();
            if (!hasRoom(ticket.seats)) {
                return; // do not let narrower requests starve it
            }
            lastServed = index;
            queue.waiting.remove();
            dequeue(ticket, queue);
            seat(ticket);
            settle(queue);
        }
    }

    /**
     * Returns the index of the queue with the earliest virtual finish time, or -1 if all are empty. Ties are broken
     * round-robin.
     */
    private int next() {
        int best = -1;
        double earliest = Double.POSITIVE_INFINITY;
        for (int i = 1; i <= queues.length; i++) {
            int index = (lastServed + i) % queues.length;
            Ticket ticket = queues[index].waiting.peek();
            if (ticket != null) {
                double end = due(queues[index]) + ticket.seats * EXPECTED_NANOS;
                if (end < earliest) {
                    earliest = end;
                    best = index;
                }
            }
        }
        return best;
    }

    /** Returns the seat demand since the last call. */
    SeatDemand.Period demand() {
        try (var _ = lock.hold()) {
            advance();
            return demand.next();
        }
    }

    /** Returns a snapshot for the debug endpoints. */
    Snapshot snapshot() {
        try (var _ = lock.hold()) {
            advance();
            List<QueueState> states = new ArrayList<>();
            List<RequestState> requests = new ArrayList<>();
            Map<FlowQueue, Integer> indexes = new IdentityHashMap<>();
            for (FlowQueue queue : queuing ? queues : NONE) {
                int index = states.size();
                indexes.put(queue, index);
                states.add(
                        new QueueState(queue.waiting.size(), queue.waitingSeats, queue.executing, queue.executingSeats,
                                due(queue), queue.waitingSeats * EXPECTED_NANOS));
                int place = 0;
                for (Ticket ticket : queue.waiting) {
                    requests.add(state(ticket, index, place++));
                }
            }
            for (Ticket ticket = served; ticket != null; ticket = ticket.after) {
                FlowQueue queue = ticket.queue;
                requests.add(state(ticket, queue == null ? -1 : indexes.getOrDefault(queue, -1), -1));
            }
            return new Snapshot(states, requests, Arrays.stream(outcomes).boxed().toList());
        }
    }

    private RequestState state(Ticket ticket, int queue, int place) {
        return new RequestState(ticket.schema, ticket.request, queue, place, ticket.seats,
                nowNanos - ticket.arrivalNanos, place >= 0 ? 0 : nowNanos - ticket.startNanos);
    }

    boolean queuing() {
        try (var _ = lock.hold()) {
            return queuing;
        }
    }

    int waiting() {
        try (var _ = lock.hold()) {
            return waiting;
        }
    }

    int executing() {
        try (var _ = lock.hold()) {
            return executing;
        }
    }

    int seatsInUse() {
        try (var _ = lock.hold()) {
            return seatsInUse;
        }
    }

    int busyQueues() {
        try (var _ = lock.hold()) {
            return busyQueues;
        }
    }
}
