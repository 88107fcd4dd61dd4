package io.myriad.control.election;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.control.client.TransportException;

/**
 * Elects a leader with a Lease, compatible with client-go's leaderelection package.
 *
 * <pre>
 *   STANDBY --acquired--> LEADING --resign--> HANDING_OVER --workers gone, released--> STOPPED
 *      ^                     |                     |
 *      |                  lost, or not renewed in time
 *      |                     v                     v
 *      +---workers gone--- FENCED <----------------+
 * </pre>
 *
 * <p>A {@linkplain LeaderCallbacks#isBlind blind} leader hands over too, and then returns to STANDBY.
 *
 * <p><b>Time.</b> Only this process's monotonic clock is used; the timestamps in the Lease are informational. A
 * candidate measures the lease duration from when it <em>observed</em> the last renewal, and the leader measures the
 * renew deadline from when it <em>sent</em> it. As the renew deadline is shorter, there are never two leaders, provided
 * that clocks run at about the same speed.
 *
 * <p><b>Fencing.</b> {@link #mayWrite} is checked before each write and is false after the renew deadline, even if the
 * process was suspended and no step has run since. Workers are stopped before the lease is released.
 *
 * <p><b>Restored data.</b> The response to a request is authoritative even if its resourceVersion is lower than one
 * seen before, as happens after the store is restored from a snapshot. Only watch events, which may be stale, are
 * ordered by their versions.
 *
 * <p><b>Threading.</b> {@link #step} performs the work that is due and returns when to call it again. {@link #observe}
 * and {@link #resign} may be called by other threads. In production, {@link ElectionLoop} calls them.
 */
public final class LeaderElector {
    private static final Logger log = LoggerFactory.getLogger(LeaderElector.class);

    /** The state of the elector. */
    public enum State {
        /** Not the leader: waiting for the lease to become free. */
        STANDBY,
        /** Holding and renewing the lease. */
        LEADING,
        /** Renewing the lease until the workers have stopped, then releasing it. */
        HANDING_OVER,
        /** The lease was lost or could not be renewed: writes are blocked and the workers are stopping. */
        FENCED,
        /** The final state. */
        STOPPED
    }

    /** Candidates retry after 1 to 2.2 retry periods, as in client-go. */
    private static final double JITTER = 1.2;
    /** Maximum number of attempts to release a lease that is being modified concurrently. */
    private static final int RELEASE_ATTEMPTS_MAX = 3;
    /**
     * The number of retry periods without a live leader after which a {@link #problem} is reported; enough for two
     * attempts.
     */
    private static final int LEADERLESS_PERIODS_MAX = 3;
    private static final String BLIND = "no API server accepts its watches";

    private final ElectionOptions options;
    private final LeaseStore store;
    private final LeaderCallbacks leadership;
    private final LongSupplier nanoTime;
    private final InstantSource wallClock;
    private final RandomGenerator random;

    private volatile State state = State.STANDBY;
    private volatile boolean resigning;
    private volatile @Nullable LeaseRecord watched;
    private volatile long renewedNanos;
    /** The time until which the last known lease holder counts as alive. */
    private volatile long heldUntilNanos;
    private volatile boolean started;
    private volatile String lastFailure = "no answer from the API server";

    private volatile @Nullable LeaseRecord observed;
    private long observedNanos;
    /**
     * The lease must not be acquired before this time, because the store was restored while another replica may have
     * been leading.
     */
    private long blockedUntilNanos;
    private boolean problemLogged;
    private long nextTryNanos;
    /** The free lease record for which acquisition was last attempted. */
    private @Nullable LeaseRecord tried;
    /** When each renewal since the last confirmed one was sent, by its renew time. The renew deadline limits their number. */
    private final Map<Instant, Long> unconfirmed = new ConcurrentHashMap<>();
    private CompletableFuture<Void> workersGone = CompletableFuture.completedFuture(null);

    public LeaderElector(ElectionOptions options, LeaseStore store, LeaderCallbacks leadership, LongSupplier nanoTime,
            InstantSource wallClock, RandomGenerator random) {
        this.options = options;
        this.store = store;
        this.leadership = leadership;
        this.nanoTime = nanoTime;
        this.wallClock = wallClock;
        this.random = random;
        this.nextTryNanos = nanoTime.getAsLong();
        this.blockedUntilNanos = nextTryNanos;
    }

    public State state() {
        return state;
    }

    /** Returns the last observed holder, or empty. */
    public String leader() {
        LeaseRecord record = observed;
        return record == null ? "" : record.holder();
    }

    /** Whether this process is certainly the leader. Must be checked before each leader-only write. Thread-safe. */
    public boolean mayWrite() {
        State now = state;
        return (now == State.LEADING || now == State.HANDING_OVER)
                && nanoTime.getAsLong() - renewedNanos < nanos(options.renewDeadlineMillis());
    }

    /** Returns why this replica neither leads nor observes a live leader; otherwise empty. Thread-safe. */
    public Optional<String> problem() {
        long leaderlessNanos = nanoTime.getAsLong() - heldUntilNanos;
        if (!started || leaderlessNanos <= LEADERLESS_PERIODS_MAX * nanos(options.retryPeriodMillis())) {
            return Optional.empty();
        }
        return Optional.of("no live leader, and the lease cannot be acquired: "
                + (state == State.FENCED ? "the workers of the last term have not stopped" : lastFailure));
    }

    /** Records a watch event of the Lease. Thread-safe; call {@link #step} afterwards. */
    public void observe(LeaseRecord record) {
        extendDeadline(record);
        watched = record;
    }

    /** Requests giving up leadership and stopping. Thread-safe; call {@link #step} afterwards. */
    public void resign() {
        resigning = true;
    }

    /**
     * Performs the work that is due.
     *
     * @param nowNanos the current time on the elector's monotonic clock
     * @return the maximum number of nanoseconds until the next call
     */
    public long step(long nowNanos) {
        if (!started) {
            heldUntilNanos = nowNanos;
            started = true;
        }
        long waitNanos = switch (state) {
            case STANDBY -> standby(nowNanos);
            case LEADING -> leading(nowNanos);
            case HANDING_OVER -> handingOver(nowNanos);
            case FENCED -> fenced(nowNanos);
            case STOPPED -> Long.MAX_VALUE;
        };
        Optional<String> problem = problem();
        if (problem.isPresent() && !problemLogged) {
            log.warn("{} is not ready: {}", options.identity(), problem.get());
        } else if (problem.isEmpty() && problemLogged) {
            log.info("{} is ready again, the leader is {}", options.identity(), leader());
        }
        problemLogged = problem.isPresent();
        return waitNanos;
    }

    // ---- states

    private long standby(long nowNanos) {
        if (resigning) {
            state = State.STOPPED;
            return Long.MAX_VALUE;
        }
        LeaseRecord hint = watched;
        watched = null;
        if (hint != null && hint.newerThan(observed)) {
            saw(hint);
        }
        boolean free = observed != null && free(observed, nowNanos);
        // Try a newly freed lease immediately, but only once: with the server down, that would be a busy loop.
        boolean news = free && observed != tried;
        if (!news && nowNanos - nextTryNanos < 0) {
            return untilNextLook(nowNanos);
        }
        tried = free ? observed : null;
        nextTryNanos = nowNanos + nanos(options.retryPeriodMillis())
                + (long) (random.nextDouble() * JITTER * nanos(options.retryPeriodMillis()));
        if (leadership.isBlind()) {
            lastFailure = BLIND;
            return untilNextLook(nowNanos);
        }
        try {
            acquire(nowNanos, hint != null && free);
        } catch (StatusException | TransportException e) {
            lastFailure = String.valueOf(e.getMessage());
            log.debug("lease not acquired: {}", lastFailure);
        }
        return state == State.LEADING ? nanos(options.retryPeriodMillis()) : untilNextLook(nanoTime.getAsLong());
    }

    private long untilNextLook(long nowNanos) {
        long wait = nextTryNanos - nowNanos;
        LeaseRecord record = observed;
        if (record != null && record != tried && !record.holder().isEmpty()) {
            wait = Math.min(wait, Math.max(observedNanos + duration(record) - nowNanos, blockedUntilNanos - nowNanos));
        }
        return Math.max(wait, TimeUnit.MILLISECONDS.toNanos(10));
    }

    /** Acquires the lease if it is free. If {@code known}, the observed record is fresh and is not read again. */
    private void acquire(long nowNanos, boolean known) {
        if (!known) {
            LeaseRecord current = store.get(options.callTimeoutMillis());
            if (current == null) {
                lead(nowNanos, store.create(record(0, ""), options.callTimeoutMillis()), Map.of());
                return;
            }
            saw(current);
        }
        LeaseRecord current = observed;
        if (current != null && free(current, nanoTime.getAsLong())) {
            // Take a new timestamp for the renew deadline, since the read may have been slow.
            long beforeNanos = nanoTime.getAsLong();
            LeaseRecord wanted = record(current.transitions() + 1, current.resourceVersion());
            lead(beforeNanos, store.update(wanted, options.callTimeoutMillis()), current.written());
        }
    }

    private void lead(long sentNanos, LeaseRecord record, Map<String, Long> written) {
        saw(record);
        renewed(sentNanos);
        if (nanoTime.getAsLong() - sentNanos >= nanos(options.renewDeadlineMillis())) {
            lastFailure = "the API server answered after the renew deadline";
            return; // the lease will expire or be acquired again
        }
        nextTryNanos = sentNanos + nanos(options.retryPeriodMillis());
        state = State.LEADING;
        log.info("{} became leader, term {}", options.identity(), record.transitions());
        leadership.startLeading(record.transitions(), written);
    }

    private long leading(long nowNanos) {
        if (resigning || leadership.isBlind()) {
            log.info("{} is handing over leadership{}", options.identity(), resigning ? "" : ": " + BLIND);
            state = State.HANDING_OVER;
            workersGone = leadership.stopLeading();
            return handingOver(nowNanos);
        }
        return renewWhenDue(nowNanos);
    }

    private long handingOver(long nowNanos) {
        if (!workersGone.isDone()) {
            return renewWhenDue(nowNanos);
        }
        // Stop before releasing: once the server has the release, another replica may write.
        state = resigning ? State.STOPPED : State.STANDBY;
        if (workersGone.isCompletedExceptionally()) {
            log.warn("A write may still be in flight, leaving the lease to expire");
        } else {
            release();
        }
        return state == State.STOPPED ? Long.MAX_VALUE : 0;
    }

    private long fenced(long nowNanos) {
        if (!workersGone.isDone()) {
            return nanos(options.retryPeriodMillis());
        }
        if (resigning) {
            state = State.STOPPED;
            return Long.MAX_VALUE;
        }
        log.info("{} is on standby", options.identity());
        state = State.STANDBY;
        nextTryNanos = nowNanos;
        return 0;
    }

    /** Returns a future that completes when the stopping workers have finished. Call {@link #step} afterwards. */
    CompletableFuture<Void> workersGone() {
        return workersGone;
    }

    // ---- renewal and release

    private long renewWhenDue(long nowNanos) {
        long deadlineNanos = renewedNanos + nanos(options.renewDeadlineMillis());
        LeaseRecord hint = watched;
        watched = null;
        Long sentNanos = hint != null && hint.newerThan(observed) ? sentNanos(hint) : null;
        if (hint != null && sentNanos != null) {
            saw(hint);
            unconfirmed.clear();
            nextTryNanos = sentNanos + nanos(options.retryPeriodMillis());
        }
        boolean doubtful = hint != null && !hint.holder().equals(options.identity());
        if (nowNanos - deadlineNanos < 0 && (doubtful || nowNanos - nextTryNanos >= 0)) {
            nextTryNanos = nowNanos + nanos(options.retryPeriodMillis());
            try {
                if (!renew(nowNanos, deadlineNanos)) {
                    fence("the lease is held by " + leader());
                    return 0;
                }
            } catch (StatusException | TransportException e) {
                log.warn("Failed to renew lease: {}", e.getMessage());
            }
            deadlineNanos = renewedNanos + nanos(options.renewDeadlineMillis());
        }
        long after = nanoTime.getAsLong();
        if (after - deadlineNanos >= 0) {
            fence("the lease was not renewed in time");
            return 0;
        }
        return Math.max(0, Math.min(nextTryNanos, deadlineNanos) - after);
    }

    /** Renews the lease. Returns false if it is lost, and throws if the outcome is unknown. */
    private boolean renew(long nowNanos, long deadlineNanos) {
        LeaseRecord mine = observed;
        if (mine == null) {
            throw new IllegalStateException("leading without a lease");
        }
        try {
            sendRenewal(mine, nowNanos, deadlineNanos);
            return true;
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.CONFLICT && e.status().reason() != StatusReason.NOT_FOUND) {
                throw e;
            }
        }
        // The Lease changed concurrently: by our own attempt whose response was lost, by an edit, or by another leader.
        LeaseRecord current = store.get(callMillis(nanoTime.getAsLong(), deadlineNanos));
        long beforeNanos = nanoTime.getAsLong();
        if (current == null) {
            saw(store.create(renewal(mine), callMillis(beforeNanos, deadlineNanos)));
            renewed(beforeNanos);
        } else {
            saw(current);
            if (!current.holder().equals(options.identity()) || current.transitions() != mine.transitions()) {
                return false;
            }
            sendRenewal(current, beforeNanos, deadlineNanos);
        }
        return true;
    }

    private void sendRenewal(LeaseRecord current, long nowNanos, long deadlineNanos) {
        LeaseRecord renewal = renewal(current);
        unconfirmed.putIfAbsent(Objects.requireNonNull(renewal.renewTime()), nowNanos);
        saw(store.update(renewal, callMillis(nowNanos, deadlineNanos)));
        renewed(nowNanos);
    }

    /**
     * Counts a renewal that was stored after its request had timed out, so that a slow server does not cost the lease.
     * This cannot wait for {@link #step}, whose next request may last until the deadline.
     */
    private synchronized void extendDeadline(LeaseRecord stored) {
        Long sentNanos = sentNanos(stored);
        if (sentNanos != null && sentNanos - renewedNanos > 0 && mayWrite()) {
            renewedNanos = sentNanos;
        }
    }

    /** Returns when a record was sent, or null if it is not an unconfirmed renewal of this elector. */
    private @Nullable Long sentNanos(LeaseRecord stored) {
        Instant renewTime = stored.renewTime();
        return renewTime != null && stored.holder().equals(options.identity()) ? unconfirmed.get(renewTime) : null;
    }

    private synchronized void renewed(long sentNanos) {
        renewedNanos = sentNanos;
        unconfirmed.clear();
    }

    private void fence(String why) {
        boolean stopping = state == State.HANDING_OVER;
        state = State.FENCED;
        log.warn("{} lost leadership: {}", options.identity(), why);
        if (!stopping) {
            workersGone = leadership.stopLeading();
        }
    }

    /** Releases the lease. If that fails, it expires. */
    private void release() {
        try {
            LeaseRecord mine = observed;
            for (int attempt = 0; mine != null && attempt < RELEASE_ATTEMPTS_MAX
                    && mine.holder().equals(options.identity()); attempt++) {
                if (released(mine)) {
                    log.info("{} released the lease", options.identity());
                    return;
                }
                mine = store.get(options.callTimeoutMillis());
            }
        } catch (StatusException | TransportException e) {
            log.warn("Failed to release lease, leaving it to expire: {}", e.getMessage());
        }
    }

    private boolean released(LeaseRecord mine) {
        Instant now = wallClock.instant().truncatedTo(ChronoUnit.MICROS);
        try {
            saw(store.update(new LeaseRecord("", 1, now, now, mine.transitions(), leadership.written(),
                    mine.resourceVersion()),
                    options.callTimeoutMillis()));
            return true;
        } catch (StatusException e) {
            if (e.status().reason() == StatusReason.CONFLICT) {
                return false;
            }
            throw e;
        }
    }

    // ---- observation

    private void saw(LeaseRecord record) {
        LeaseRecord before = observed;
        if (record.equals(before)) {
            return;
        }
        long nowNanos = nanoTime.getAsLong();
        if (before != null && before.newerThan(record)) {
            log.warn("Resource version of the lease went back from {} to {}", before.resourceVersion(),
                    record.resourceVersion());
            if (isHeldByAnother(before)) {
                blockedUntilNanos = nowNanos + duration(before);
            }
        }
        observed = record;
        observedNanos = nowNanos;
        heldUntilNanos = nowNanos
                + Math.max(record.holder().isEmpty() ? 0 : duration(record), blockedUntilNanos - nowNanos);
        if (!record.holder().isEmpty() && (before == null || !record.holder().equals(before.holder()))) {
            leadership.leaderChanged(record.holder());
        }
    }

    private boolean isHeldByAnother(LeaseRecord record) {
        return !record.holder().isEmpty() && !record.holder().equals(options.identity());
    }

    private boolean free(LeaseRecord record, long nowNanos) {
        return nowNanos - blockedUntilNanos >= 0
                && (!isHeldByAnother(record) || nowNanos - (observedNanos + duration(record)) >= 0);
    }

    private LeaseRecord record(int transitions, String resourceVersion) {
        Instant now = wallClock.instant().truncatedTo(ChronoUnit.MICROS);
        return new LeaseRecord(options.identity(), (int) (options.leaseDurationMillis() / 1000), now, now, transitions,
                Map.of(), resourceVersion);
    }

    private LeaseRecord renewal(LeaseRecord mine) {
        return new LeaseRecord(options.identity(), (int) (options.leaseDurationMillis() / 1000), mine.acquireTime(),
                wallClock.instant().truncatedTo(ChronoUnit.MICROS), mine.transitions(), Map.of(),
                mine.resourceVersion());
    }

    /** Caps a request's timeout at the renew deadline, so that fencing is never late. */
    private long callMillis(long nowNanos, long deadlineNanos) {
        return Math.max(1, Math.min(options.callTimeoutMillis(),
                TimeUnit.NANOSECONDS.toMillis(deadlineNanos - nowNanos)));
    }

    private static long duration(LeaseRecord record) {
        return TimeUnit.SECONDS.toNanos(record.durationSeconds());
    }

    private static long nanos(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
