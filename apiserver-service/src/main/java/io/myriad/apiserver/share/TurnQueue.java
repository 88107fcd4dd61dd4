package io.myriad.apiserver.share;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * Decides which waiting request starts next: one of the flow with the least load. While the processors are busy, heavy
 * flows get only a minimum. Few long requests run at a time, so that each completes soon. Not thread-safe.
 *
 * @param <T> the type of a request
 */
final class TurnQueue<T extends TurnQueue.Entry> {
    /** A flow is heavy if its load is above this fraction of the cores. */
    private static final double HEAVY_FRACTION = 1.0 / 16;
    /** While the processors are busy, a heavy flow starts one request in this time. */
    static final long HEAVY_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    static final int LONG_PER_CORE_AND_FLOW = 2;
    static final int LONG_PER_CORE_AND_LEVEL = 4;
    /** Flows that are not heavy start requests until this many per core are runnable. */
    private static final int RUNNABLE_PER_CORE = 2;
    /** These two limits include stalled requests, each of which may hold a thread. */
    static final int MAX_RUNNING_PER_FLOW = 64;
    private static final int MAX_RUNNING = 512;
    /** A request from each node. A client that waits costs less than one that is rejected and tries again. */
    static final int MAX_WAITING_PER_FLOW = 10_240;
    /** Beyond this total, only flows without a waiting request may add one, up to twice as many. */
    private static final int MAX_WAITING = 24_576;
    /** A watch whose client has not read its initial events for this long loses its turn. */
    private static final long FORGET_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * A huge response or a paginated list counts for its flow until its client has read nothing for this long. Further
     * ones would share the processors or the clients' bandwidth with it, until none completes.
     */
    static final long HUGE_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A request that waits or runs. */
    interface Entry {
        Share share();

        boolean isLong();

        /** Whether several like it may not complete before they time out. */
        boolean isHuge();

        /** Whether a running request uses a processor or waits for one. */
        boolean isRunnable();

        /** Returns how long a running request has made too little progress, such as for a slow client; or 0. */
        long stalledNanos(long nowNanos);

        boolean hasThread();

        /** Returns the rank of the page that the client of an ended request needs next, or {@link Scheduler#NEW}. */
        long nextRank();
    }

    private record Waiting<T>(T entry, long rank, long arrival) implements Comparable<Waiting<T>> {
        @Override
        public int compareTo(Waiting<T> other) {
            return rank == other.rank ? Long.compare(arrival, other.arrival) : Long.compare(rank, other.rank);
        }
    }

    private static final class FlowState<T> {
        final Share share;
        final NavigableSet<Waiting<T>> shortOnes = new TreeSet<>();
        final NavigableSet<Waiting<T>> longOnes = new TreeSet<>();
        final PausedLists paused = new PausedLists();
        int running;
        /** The running requests that are not stalled, and the long ones among them, as of the last decision. */
        int active;
        int activeLong;
        /** The running long requests whose clients still read, and the huge ones and further pages among them. */
        int read;
        int huge;
        int furtherPages;
        long nextStartNanos;

        FlowState(Share share, long nowNanos) {
            this.share = share;
            this.nextStartNanos = nowNanos + HEAVY_INTERVAL_NANOS;
        }

        int waiting() {
            return shortOnes.size() + longOnes.size();
        }

        boolean isIdle() { return running == 0 && waiting() == 0 && paused.size() == 0; }

        NavigableSet<Waiting<T>> queueOf(Entry entry) {
            return entry.isLong() ? longOnes : shortOnes;
        }

        void resetCounts() {
            active = 0;
            activeLong = 0;
            read = 0;
            huge = 0;
            furtherPages = 0;
        }
    }

    private record Running<T>(T entry, long rank, FlowState<T> flow) {}

    private final int cores;
    private final Map<Share, FlowState<T>> flows = new LinkedHashMap<>();
    private final List<Running<T>> running = new ArrayList<>();
    private final Map<T, Waiting<T>> waiting = new HashMap<>();
    private long arrivals;

    TurnQueue(int cores) {
        this.cores = cores;
    }

    /** Whether a flow has used so much that all its requests take turns. Thread-safe. */
    boolean isHeavy(Share share, long nowNanos) {
        return share.load(nowNanos) > cores * HEAVY_FRACTION;
    }

    /**
     * Queues a request. Returns false if there is no room for it.
     *
     * @param rank its place among the requests of its flow, as in {@link Scheduler#runInTurn}
     */
    boolean add(T entry, long rank, long nowNanos) {
        FlowState<T> flow = flows.computeIfAbsent(entry.share(), share -> new FlowState<>(share, nowNanos));
        int own = flow.waiting();
        if (own >= MAX_WAITING_PER_FLOW * (rank == Scheduler.NEW ? 1 : 2)
                || waiting.size() >= MAX_WAITING * (own == 0 ? 2 : 1)) {
            forgetIfIdle(flow);
            return false;
        }
        if (rank != Scheduler.NEW) {
            flow.paused.resume(rank);
        }
        Waiting<T> place = new Waiting<>(entry, rank, arrivals++);
        flow.queueOf(entry).add(place);
        waiting.put(entry, place);
        return true;
    }

    /** Removes a waiting request. Returns false if it has started. */
    boolean cancel(T entry) {
        FlowState<T> flow = flows.get(entry.share());
        Waiting<T> place = waiting.remove(entry);
        if (flow == null || place == null) {
            return false;
        }
        flow.queueOf(entry).remove(place);
        forgetIfIdle(flow);
        return true;
    }

    /** Records the end of a running request. Has no effect for another one. */
    void end(T entry, long nowNanos) {
        running.removeIf(one -> one.entry.equals(entry) && ended(one, nowNanos));
    }

    private boolean ended(Running<T> one, long nowNanos) {
        if (one.entry.isLong() && one.entry.nextRank() != Scheduler.NEW) {
            one.flow.paused.add(one.entry.nextRank(), one.rank != Scheduler.NEW, nowNanos + HUGE_PAUSE_NANOS);
        }
        one.flow.running--;
        one.flow.resetCounts();
        forgetIfIdle(one.flow);
        return true;
    }

    private void forgetIfIdle(FlowState<T> flow) {
        if (flow.isIdle()) {
            flows.remove(flow.share);
        }
    }

    /**
     * Starts the next request, if one may start now.
     *
     * @param congested whether work outside the turns waits for a processor
     */
    @Nullable
    T poll(long nowNanos, boolean congested) {
        if (waiting.isEmpty()) {
            return null;
        }
        running.removeIf(one -> !one.entry.hasThread() && one.entry.stalledNanos(nowNanos) > FORGET_NANOS
                && ended(one, nowNanos));
        flows.values().forEach(flow -> flow.paused.removeAbandoned(nowNanos));
        flows.values().removeIf(FlowState::isIdle);
        Map<String, Integer> longByLevel = new HashMap<>();
        int runnable = countRunning(nowNanos, longByLevel);
        if (runnable >= RUNNABLE_PER_CORE * cores || running.size() >= MAX_RUNNING) {
            return null;
        }
        boolean busy = congested || runnable >= cores;
        FlowState<T> best = null;
        NavigableSet<Waiting<T>> bestQueue = null;
        double least = Double.POSITIVE_INFINITY;
        for (FlowState<T> flow : flows.values()) {
            NavigableSet<Waiting<T>> queue = startable(flow, busy, longByLevel, nowNanos);
            if (queue != null && flow.share.load(nowNanos) < least) {
                least = flow.share.load(nowNanos);
                best = flow;
                bestQueue = queue;
            }
        }
        return best == null || bestQueue == null ? null : start(best, bestQueue.removeFirst(), nowNanos);
    }

    /** Counts the active requests of each flow and the long ones of each level. Returns the runnable requests. */
    private int countRunning(long nowNanos, Map<String, Integer> longByLevel) {
        running.forEach(one -> one.flow.resetCounts());
        int runnable = 0;
        for (Running<T> one : running) {
            runnable += one.entry.isRunnable() ? 1 : 0;
            long stalledNanos = one.entry.stalledNanos(nowNanos);
            if (stalledNanos == 0) {
                one.flow.active++;
                if (one.entry.isLong()) {
                    one.flow.activeLong++;
                    longByLevel.merge(one.flow.share.terms().level(), 1, Integer::sum);
                }
            }
            if (one.entry.isLong() && stalledNanos < HUGE_PAUSE_NANOS) {
                one.flow.read++;
                one.flow.huge += one.entry.isHuge() ? 1 : 0;
                one.flow.furtherPages += one.rank == Scheduler.NEW ? 0 : 1;
            }
        }
        return runnable;
    }

    /** Returns the flow's queue from which a request may start, or null. */
    private @Nullable NavigableSet<Waiting<T>> startable(FlowState<T> flow, boolean busy,
            Map<String, Integer> longByLevel,
            long nowNanos) {
        if (isHeldBack(flow, busy, nowNanos)) {
            return null;
        }
        boolean longFits = !flow.longOnes.isEmpty() && longFitsInFlow(flow, busy)
                && longByLevel.getOrDefault(flow.share.terms().level(), 0) < maxLongPerLevel(busy);
        if (flow.shortOnes.isEmpty()) {
            return longFits ? flow.longOnes : null;
        }
        return longFits && flow.activeLong == 0 ? flow.longOnes : flow.shortOnes;
    }

    private boolean isHeldBack(FlowState<T> flow, boolean busy, long nowNanos) {
        Share share = flow.share;
        boolean throttled = share.isLimited() && (flow.active > 0 || share.pauseNanos() > 0);
        boolean yields = busy && isHeavy(share, nowNanos) && nowNanos - flow.nextStartNanos < 0;
        return flow.running >= MAX_RUNNING_PER_FLOW || throttled || yields;
    }

    private boolean longFitsInFlow(FlowState<T> flow, boolean busy) {
        Waiting<T> next = flow.longOnes.first();
        return flow.activeLong < (busy ? 1 : LONG_PER_CORE_AND_FLOW * cores)
                && (flow.huge < halfOfCores() || !next.entry.isHuge())
                && (next.rank != Scheduler.NEW || !hasEnoughOpenLists(flow));
    }

    /** First pages alone hold up nothing, since many clients never ask for a second. */
    private boolean hasEnoughOpenLists(FlowState<T> flow) {
        return flow.read + flow.paused.size() >= LONG_PER_CORE_AND_FLOW * cores
                && (flow.furtherPages > 0 || flow.paused.isAnyContinued());
    }

    /** The flows of a crowd are light, but together they are as costly as a heavy one. */
    private int maxLongPerLevel(boolean busy) {
        int usual = LONG_PER_CORE_AND_LEVEL * cores;
        return busy && flows.size() > usual ? halfOfCores() : usual;
    }

    private int halfOfCores() {
        return Math.max(1, cores / 2);
    }

    private T start(FlowState<T> flow, Waiting<T> place, long nowNanos) {
        T entry = place.entry;
        waiting.remove(entry);
        flow.running++;
        flow.nextStartNanos = nowNanos + HEAVY_INTERVAL_NANOS;
        running.add(new Running<>(entry, place.rank, flow));
        // Flows with equal loads start in turns.
        flows.remove(flow.share);
        flows.put(flow.share, flow);
        return entry;
    }

    int waiting() {
        return waiting.size();
    }

    int running() {
        return running.size();
    }
}
