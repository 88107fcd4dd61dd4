package io.myriad.check.run;

import java.util.function.Supplier;

import io.myriad.check.launch.CheckRequest;

/** Decides when one step ends. It has no clock: all times are milliseconds since the step began. */
final class Settling {
    /** The shortest time without writes after which the state is worth reading. */
    static final long BRIEF_MILLIS = 300;
    /** The longest wait for pods in their grace period. */
    static final long MAX_GRACE_MILLIS = 300_000;
    /** After this many writes to one object, and one quiet period, a step without outstanding work ends. */
    private static final int ENDLESS_WRITES = 100;
    /** How often the state is read while the step is not quiet, except in runs that only measure. */
    private static final long PROBE_MILLIS = 1000;

    private final long quietPeriod;
    private final long limit;
    private final long patience;
    private final boolean measuring;
    /** When the time limit began. A grace period and a late retry each begin it anew. */
    private long limitStart;
    /** When the first complete quiet period began; -1 if there was none. */
    private long pauseStart = -1;
    private long lastProbe;
    /** Whether a probe has seen outstanding work. */
    private boolean outstanding;

    enum Decision {
        WAIT,
        SETTLED,
        KEEPS_WRITING,
        /** The cluster or the operator is still active at the time limit, although the operator does not write. */
        TIMED_OUT
    }

    /**
     * What is known without reading the cluster.
     *
     * @param lastWrite the time of the operator's last write
     * @param lastActivity the time of the last write by anyone, or of the last disturbance
     * @param busy whether the step must wait for the operator's processes
     * @param mostWrites the highest number of the operator's writes to one object
     */
    record Activity(long now, long lastWrite, long lastActivity, boolean busy, int mostWrites) {}

    /** What is read from the cluster. A pod that becomes ready or disappears can make the operator write again. */
    record State(Plan.Status status, boolean hasUnreadyPods, boolean hasTerminatingPods) {}

    Settling(Plan plan, CheckRequest.Limits limits) {
        this.quietPeriod = plan.quietPeriod().toMillis();
        this.limit = limits.step().toMillis();
        this.patience = plan.patient() ? limit + limits.quietPeriod().toMillis() : 0;
        this.measuring = plan.measuring();
    }

    Decision decide(Activity activity, Supplier<State> reader) {
        long quiet = activity.now - activity.lastActivity;
        if (!measuring && quiet <= quietPeriod && activity.now > quietPeriod
                && activity.now - lastProbe >= PROBE_MILLIS) {
            probe(activity.now, reader.get());
        }
        if (keepsWriting(activity)) {
            return Decision.KEEPS_WRITING;
        }
        if (quiet > BRIEF_MILLIS && !activity.busy) {
            State state = reader.get();
            if (state.status == Plan.Status.REACHED) {
                return Decision.SETTLED;
            }
            if (quiet > quietPeriod) {
                return afterQuietPeriod(activity, state);
            }
        }
        return activity.now - limitStart > limit + quietPeriod ? Decision.TIMED_OUT : Decision.WAIT;
    }

    /** An operator may retry throughout a grace period, as it does in a namespace that waits for its pods. */
    private void probe(long now, State state) {
        lastProbe = now;
        outstanding |= state.status == Plan.Status.OUTSTANDING || state.status == Plan.Status.DEVIATING;
        if (outstanding && state.hasTerminatingPods && now <= MAX_GRACE_MILLIS) {
            limitStart = now;
        }
    }

    private boolean keepsWriting(Activity activity) {
        return activity.lastWrite - limitStart > limit || (!outstanding && activity.mostWrites >= ENDLESS_WRITES
                && activity.now > quietPeriod && activity.now - activity.lastWrite <= BRIEF_MILLIS);
    }

    private Decision afterQuietPeriod(Activity activity, State state) {
        limitStart = activity.now;
        if (state.hasTerminatingPods) {
            return activity.now > MAX_GRACE_MILLIS ? Decision.TIMED_OUT : Decision.WAIT;
        }
        if (pauseStart < 0) {
            pauseStart = activity.lastActivity;
        }
        boolean awaitsRetry = state.status != Plan.Status.OPEN && activity.now - pauseStart <= patience;
        boolean awaitsPods = state.hasUnreadyPods && activity.now <= limit + quietPeriod;
        return awaitsRetry || awaitsPods ? Decision.WAIT : Decision.SETTLED;
    }
}
