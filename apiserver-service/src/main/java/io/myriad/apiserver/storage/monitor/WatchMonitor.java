package io.myriad.apiserver.storage.monitor;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongConsumer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a quiet watch on the store from a dead one. Each tick reads the store's revision from a quorum; once the watch
 * has reached that revision, it is <em>confirmed</em> as of that tick.
 *
 * <p>A watch that is not confirmed moves to another member if its own is lost, or if it is behind and stands still. It
 * is <em>stale</em> once it has neither been confirmed nor advanced for {@link #STALE_TICKS}. So load alone, under which
 * a watch lags but advances, never makes it stale. Time is counted in ticks, so that a pause of this process counts as
 * one.
 */
public final class WatchMonitor {
    public static final long TICK_MILLIS = 500;
    /** Long enough for an election in the store, and short enough for clients to watch elsewhere within 10 s. */
    static final int STALE_TICKS = 14;
    /** The timeout of a revision query. A later response could not keep the watch from becoming stale. */
    public static final long QUERY_MILLIS = (STALE_TICKS - 1) * TICK_MILLIS;
    /** The standstill after which a watch that is behind moves. It doubles while moving does not help. */
    static final int STANDSTILL_TICKS = 6;
    private static final int STANDSTILL_TICKS_MAX = 48;
    /** The lag from which a warning is logged. Older samples are dropped, which limits their number. */
    private static final int LAG_TICKS = 20;
    private static final Logger log = LoggerFactory.getLogger(WatchMonitor.class);

    /** The monitored watch. No method blocks. */
    public interface Subject {
        /** Returns the revision up to which all changes have been delivered. */
        long revision();

        /** Starts a linearizable read of the store's revision. Calls back on any thread, and only on success. */
        void queryRevision(LongConsumer answer);

        void requestProgress();

        /** Whether the watch's member has stopped answering linearizable reads, while another member answers them. */
        boolean isMemberLost();

        /** Reopens the watch, on another member if there is one. */
        void move(String reason);
    }

    /** A revision that includes all writes that were acknowledged before a tick. */
    private record Sample(long tick, long revision) {}

    private final Subject watch;
    private final Queue<Sample> unreached = new ConcurrentLinkedQueue<>();
    private long now;
    private long revision;
    private long advancedAt;
    private long confirmedAt;
    private int standstill;
    private int standstillLimit = STANDSTILL_TICKS;
    private boolean lagging;
    private volatile boolean stale;

    public WatchMonitor(Subject watch) {
        this.watch = watch;
        this.revision = watch.revision();
    }

    /** Whether changes may have been missing for too long. Thread-safe. */
    public boolean isStale() { return stale; }

    /** One thread calls this method, with a delay of {@link #TICK_MILLIS} between the calls. */
    public void tick() {
        long tick = ++now;
        observe();
        repair();
        judge();
        watch.queryRevision(answer -> unreached.add(new Sample(tick, answer)));
    }

    private void observe() {
        long reached = watch.revision();
        if (reached > revision) {
            revision = reached;
            advancedAt = now;
            standstillLimit = STANDSTILL_TICKS;
        }
        for (var samples = unreached.iterator(); samples.hasNext();) {
            Sample sample = samples.next();
            if (sample.revision <= reached) {
                confirmedAt = Math.max(confirmedAt, sample.tick);
                samples.remove();
            } else if (now - sample.tick > LAG_TICKS) {
                samples.remove();
            }
        }
        standstill = unreached.isEmpty() || advancedAt == now ? 0 : standstill + 1;
    }

    private void repair() {
        long unconfirmed = now - confirmedAt;
        // The question probes the members. At first, a member may only seem lost because nothing was sent to it.
        boolean lost = unconfirmed > 1 && watch.isMemberLost();
        if (lost && unconfirmed > STANDSTILL_TICKS) {
            standstill = 0;
            watch.move("its member does not answer");
        } else if (standstill >= standstillLimit) {
            standstill = 0;
            standstillLimit = Math.min(2 * standstillLimit, STANDSTILL_TICKS_MAX);
            watch.move("it stays behind the store");
        } else if (standstill > 0) {
            watch.requestProgress(); // the missing revisions may have been written outside the watched keys
        }
    }

    private void judge() {
        long unconfirmed = now - confirmedAt;
        if (unconfirmed <= STALE_TICKS / 2) {
            if (stale || lagging) {
                log.info("The watch on the store is current again at revision {}", revision);
            }
            stale = false;
            lagging = false;
        } else if (!stale && unconfirmed >= STALE_TICKS && now - advancedAt >= STALE_TICKS) {
            stale = true;
            log.warn("The watch on the store has been at revision {} for {} ms and cannot be confirmed as current,"
                    + " ending the watches of clients: check the store and the network to it", revision,
                    (now - advancedAt) * TICK_MILLIS);
        } else if (!stale && !lagging && unconfirmed >= LAG_TICKS) {
            lagging = true;
            log.warn(
                    "The watch on the store advances, but is over {} ms behind: this server or the store is overloaded",
                    LAG_TICKS * TICK_MILLIS);
        }
    }
}
