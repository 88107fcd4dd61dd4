package io.myriad.apiserver.share;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/** The class of a request and the accounts for its costs, for all layers that work for it. Thread-safe. */
public final class RequestContext {
    /** Receives the costs that are reported for a client. */
    public interface Account {
        /** Adds CPU time that was spent on the request. */
        default void worked(long cpuNanos) {}

        /** Adds CPU time that was spent on its connection. */
        default void transferred(long cpuNanos) {}

        default void waitedForStore(long nanos) {}
    }

    /** The context of the server's own work. */
    public static final RequestContext NONE = new RequestContext("",
            new Share("", new Share.Terms("", 0, Double.POSITIVE_INFINITY), System::nanoTime), Urgency.BULK,
            new Account() {});

    /** A sample stands for other work only up to this cost, since a first execution also loads classes. */
    private static final long MAX_SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final ScopedValue<RequestContext> CURRENT = ScopedValue.newInstance();

    private final String user;
    private final Share share;
    private final Urgency urgency;
    private final Account account;
    private volatile @Nullable Turn turn;

    public RequestContext(String user, Share share, Urgency urgency, Account account) {
        this.user = user;
        this.share = share;
        this.urgency = urgency;
        this.account = account;
    }

    /** Returns the context of the request that the current thread works for. */
    public static RequestContext current() {
        return CURRENT.orElse(NONE);
    }

    /** Runs an action with this context as the current one. */
    public void run(Runnable action) {
        ScopedValue.where(CURRENT, this).run(action);
    }

    public String user() {
        return user;
    }

    public Share share() {
        return share;
    }

    public Urgency urgency() {
        return urgency;
    }

    public void charge(long cpuNanos) {
        share.charge(cpuNanos, 0);
        account.worked(cpuNanos);
    }

    /** Charges the CPU time of one of {@code count} similar tasks for all, since the others ran on virtual threads. */
    public void chargeSample(long cpuNanos, int count) {
        charge(cpuNanos + Math.min(cpuNanos, MAX_SAMPLE_NANOS) * (count - 1));
    }

    /** Charges the costs of the request's connection. */
    public void chargeTransfer(long cpuNanos, long sentBytes) {
        share.charge(cpuNanos, sentBytes);
        account.transferred(cpuNanos);
    }

    /** Charges the store's work for a value that the request writes. */
    public void chargeStored(int bytes) {
        share.chargeStored(bytes);
    }

    public void waitedForStore(long nanos) {
        account.waitedForStore(nanos);
    }

    /** Does work for the request on a thread of a pool, and charges its CPU time. */
    public <T> T charged(Supplier<T> work) {
        long start = CpuClock.nanos();
        try {
            return work.get();
        } finally {
            charge(CpuClock.nanos() - start);
        }
    }

    void turn(@Nullable Turn taken) {
        turn = taken;
    }

    /** Reports that a part of a long request is done, so that its turn does not count as stalled. */
    public void progressed() {
        Turn taken = turn;
        if (taken != null) {
            taken.progressed();
        }
    }

    /** Reports that the response is a page of a list at this resource version, and not its last. */
    public void expectNextPage(long resourceVersion) {
        Turn taken = turn;
        if (taken != null) {
            taken.nextRank(resourceVersion);
        }
    }

    /** Keeps the turn of a long request beyond the end of its handler, until {@link #endTurn}. */
    public void keepTurn() {
        Turn taken = turn;
        if (taken != null) {
            taken.keep();
        }
    }

    /** Ends the request's turn, if it has one. */
    public void endTurn() {
        Turn taken = turn;
        if (taken != null) {
            turn = null;
            taken.end();
        }
    }
}
