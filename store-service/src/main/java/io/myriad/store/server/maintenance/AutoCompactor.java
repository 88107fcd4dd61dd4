package io.myriad.store.server.maintenance;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

import org.jspecify.annotations.Nullable;

import io.myriad.store.mvcc.ReadView;
import io.myriad.store.server.options.AutoCompaction;

/**
 * Decides when to compact and at which revision, with etcd's rules. In periodic mode it samples the revision ten times
 * per period (at least hourly) and compacts at the one that is a period old; in revision mode it compacts every five
 * minutes. Only the leader compacts, and a new leader starts sampling anew.
 */
public final class AutoCompactor {

    private static final long BY_REVISIONS_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long LONGEST_PERIOD_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final int SAMPLES_PER_PERIOD = 10;

    private final @Nullable AutoCompaction policy;
    private final LongConsumer compact;
    private final ArrayDeque<Sample> samples = new ArrayDeque<>();
    private long nextNanos;
    private boolean led;

    private record Sample(long nanos, long revision) {}

    /** @param compact receives the revision to compact at */
    public AutoCompactor(@Nullable AutoCompaction policy, LongConsumer compact) {
        this.policy = policy;
        this.compact = compact;
    }

    /** Compacts if that is due. To be called at least about once a second. */
    public void doWork(boolean leading, long nowNanos, ReadView view) {
        if (policy == null) {
            return;
        }
        if (leading && !led) {
            samples.clear();
            nextNanos = nowNanos + (policy instanceof AutoCompaction.Revisions ? BY_REVISIONS_INTERVAL_NANOS : 0);
        }
        led = leading;
        if (!leading || nowNanos - nextNanos < 0) {
            return;
        }
        switch (policy) {
            case AutoCompaction.Revisions byNumber -> {
                nextNanos = nowNanos + BY_REVISIONS_INTERVAL_NANOS;
                compactAt(view.revision() - byNumber.retention(), view);
            }
            case AutoCompaction.Periodic byPeriod -> {
                long period = byPeriod.retention().toNanos();
                nextNanos = nowNanos + Math.min(period, LONGEST_PERIOD_NANOS) / SAMPLES_PER_PERIOD;
                samples.add(new Sample(nowNanos, view.revision()));
                Sample due = null;
                for (Sample oldest; (oldest = samples.peek()) != null && nowNanos - oldest.nanos >= period;) {
                    due = samples.poll();
                }
                if (due != null) {
                    compactAt(due.revision, view);
                }
            }
        }
    }

    private void compactAt(long revision, ReadView view) {
        if (revision > view.compactedRevision() && revision > 0) {
            compact.accept(revision);
        }
    }
}
