package io.myriad.hollow.node;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.myriad.api.wait.Backoff;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.api.ResponseCodes;
import io.myriad.hollow.model.NodeState;
import io.myriad.hollow.time.TimingWheel;

/**
 * Acquires and renews the Lease of a node. The Lease decides who writes the Node and its pods: a kubelet acts only while
 * it holds it.
 *
 * <p>A Lease is acquired if it is missing, has expired, or was written by a process of the same simulator, as before a
 * restart or a change of the shards. Otherwise it is read again when it expires. Leases are not watched: a renewal by
 * another program shows as a conflict at the next renewal.
 */
final class NodeLease {

    /** The jitter of the kubelet. It includes the wait for the heartbeats of other nodes. */
    private static final double RENEWAL_JITTER = 0.04;

    /** The delays after failed requests in Kubemark mode, which grow as far as the kubelet's. */
    private static final Backoff KUBEMARK_BACKOFF = new Backoff(1_000, 7_000);
    /** How long another simulator has to create the Lease of a Node that it has registered. */
    private static final long OTHER_SIMULATOR_MILLIS = 2_000;
    private static final byte[] NONE = {};

    private enum Request {
        NONE, READ, CREATE, UPDATE
    }

    private final Kubelet kubelet;
    private final NodeContext context;
    /** The Lease as last returned by the API server, or empty. */
    private byte[] lease;
    private Request inFlight = Request.NONE;
    private TimingWheel.@Nullable Timer timer;
    /** The number of failed requests since the last successful one. */
    private int failures;
    private boolean paused = true;
    private boolean held;
    /** Whether nothing has cast doubt on {@link #held} since the last successful write. */
    private boolean confirmed;
    /** Whether {@link #lease} is the result of this kubelet's own write. */
    private boolean own;
    /** Whether a write since the last successful one had no response, so that it may have been applied. */
    private boolean unanswered;
    /** When the response to the last successful write arrived. */
    private Instant renewed = Instant.EPOCH;
    /** The renew time in the last write that was sent. */
    private Instant lastAttempt = Instant.EPOCH;
    /** The renew time that another holder's Lease had when it was last read, or null. */
    private @Nullable Instant observed;

    /** @param lease the Lease as protobuf; empty if it is missing or unknown */
    NodeLease(Kubelet kubelet, NodeContext context, byte[] lease) {
        this.kubelet = kubelet;
        this.context = context;
        this.lease = lease;
    }

    boolean isHeld() { return held; }

    /** Whether the kubelet may write the Node. */
    boolean isConfirmed() { return confirmed && !paused; }

    /** Whether the kubelet waits for the Lease of another program to expire. */
    boolean isHeldByOther() {
        return !held && observed != null;
    }

    /** Returns the renew time of the Lease as last seen, or null if there is none. */
    @Nullable
    Instant renewTime() {
        return lease.length == 0 ? null : LeaseState.of(lease).renewed();
    }

    /** Stops all requests until {@link #resume}. */
    void pause() {
        paused = true;
        confirmed = false;
        cancelTimer();
    }

    /** Starts or continues to acquire and renew the Lease. */
    void resume() {
        if (!paused) {
            return;
        }
        paused = false;
        if (!held && lease.length > 0) {
            acquireIfFree();
        } else if (!held && kubelet.state().reported().simulated() && !isRegisteredHere()) {
            proceedAfter(OTHER_SIMULATOR_MILLIS);
        } else {
            proceed();
        }
    }

    /** Renews the Lease ahead of time, to find out whether another program has acquired it. */
    void confirm() {
        confirmed = false;
        proceed();
    }

    /** Continues after an unexpected error, which may have interrupted a request. */
    void recover() {
        inFlight = Request.NONE;
        proceedAfter(context.retryMillis());
    }

    private boolean isRegisteredHere() { return context.registrar().registers(kubelet.name); }

    private void proceed() {
        if (held || lease.length == 0) {
            write();
        } else {
            read();
        }
    }

    private boolean maySend() {
        return !paused && inFlight == Request.NONE;
    }

    private void read() {
        if (maySend()) {
            cancelTimer();
            context.api().readLease(kubelet.index, kubelet.name);
            inFlight = Request.READ;
        }
    }

    private void write() {
        if (!maySend()) {
            return;
        }
        Instant now = context.now();
        if (lease.length == 0) {
            context.api().createLease(kubelet.index, LeaseState.created(context.profile(), kubelet.state(), now));
        } else {
            context.api().renewLease(kubelet.index, kubelet.name,
                    own
                            ? LeaseState.renewed(lease, now)
                            : LeaseState.acquired(lease, context.profile(), kubelet.state(), now));
        }
        lastAttempt = now;
        inFlight = lease.length == 0 ? Request.CREATE : Request.UPDATE;
    }

    void answered(NodeInput.LeaseWritten answer) {
        Request request = inFlight;
        inFlight = Request.NONE;
        if (ResponseCodes.isSuccess(answer.code())) {
            failures = 0;
            if (request == Request.READ) {
                found(answer.lease());
            } else {
                written(answer.lease(), request == Request.CREATE);
            }
        } else if (answer.code() == 409) {
            confirmed = false;
            kubelet.leaseConflicted();
            read();
        } else {
            if (answer.code() == 404) {
                lease = NONE;
            } else {
                unanswered |= request != Request.READ;
            }
            proceedAfter(retryMillis());
        }
    }

    private long retryMillis() {
        return context.profile().kubemark()
                ? TimeUnit.NANOSECONDS
                        .toMillis(KUBEMARK_BACKOFF.jitteredNanos(failures++, 0.5, context.pods().random()))
                : context.retryMillis();
    }

    private void written(byte[] result, boolean created) {
        Instant now = context.now();
        int seconds = context.profile().leaseDurationSeconds();
        // A slow response does not count as expiry: status updates from all nodes would keep a slow server overloaded.
        boolean hadExpired = held && renewed.plusSeconds(seconds).isBefore(lastAttempt);
        long interval = context.renewalMillis();
        boolean late = renewed.plusMillis(interval + interval / 2).isBefore(now);
        renewed = now;
        lease = result;
        held = true;
        confirmed = true;
        own = true;
        unanswered = false;
        observed = null;
        // At startup and after an outage all nodes renew at once. A random interval spreads them out again.
        proceedAfter(late
                ? (long) (interval * context.pods().random().nextDouble())
                : context.pods().jittered(interval,
                        RENEWAL_JITTER - context.heartbeatWindow()));
        kubelet.leaseRenewed(created, hadExpired);
    }

    private void found(byte[] current) {
        Instant before = renewTime();
        lease = current;
        own = false;
        if (!held) {
            acquireIfFree();
            return;
        }
        LeaseState state = LeaseState.of(current);
        boolean renewedByOther = state.renewed().isAfter(before == null ? renewed : before)
                && !isUnansweredWrite(state);
        boolean otherSimulator = !state.simulator().isEmpty()
                && !state.simulator().equals(context.profile().simulator());
        if ((renewedByOther || !state.holder().equals(kubelet.name)) && !(otherSimulator && isRegisteredHere())) {
            kubelet.leaseLost(current);
        } else {
            write();
        }
    }

    private boolean isUnansweredWrite(LeaseState state) {
        return unanswered && state.isAsWritten(context.profile(), kubelet.state());
    }

    /** Makes a new kubelet wait for the Lease that its predecessor has lost. */
    void lost() {
        observed = renewTime();
    }

    private void acquireIfFree() {
        LeaseState state = LeaseState.of(lease);
        long durationMillis = state.durationSeconds() * 1_000;
        long waitMillis = Math.min(Duration.between(context.now(), state.expiry()).toMillis(), durationMillis);
        if (waitMillis <= 0 && observed != null && !observed.equals(state.renewed())) {
            waitMillis = durationMillis; // the holder is alive, and its clock is behind
        }
        if (waitMillis <= 0 || (observed == null && isInherited(state))) {
            own = state.isAsWritten(context.profile(), kubelet.state());
            write();
        } else {
            observed = state.renewed();
            proceedAfter(waitMillis);
            kubelet.standBy();
        }
    }

    /** Whether a Lease that has not expired is left from an earlier simulation that this kubelet continues. */
    private boolean isInherited(LeaseState state) {
        NodeState node = kubelet.state();
        if (!state.holder().equals(node.name())) {
            return false;
        }
        boolean bySimulator = !state.simulator().isEmpty();
        if (isUnansweredWrite(state) || (bySimulator && !state.nodeUid().equals(node.uid()))) {
            return true;
        }
        // A real kubelet that renews a simulator's Lease keeps its annotations, but replaces the Node's status.
        boolean simulated = node.reported().simulated() || (bySimulator && context.api().hasNodeStages(kubelet.name));
        return simulated && (isRegisteredHere() || state.simulator().equals(context.profile().simulator()));
    }

    private void proceedAfter(long delayMillis) {
        cancelTimer();
        if (!paused) {
            timer = context.heartbeatAfter(delayMillis, this::proceed);
        }
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
