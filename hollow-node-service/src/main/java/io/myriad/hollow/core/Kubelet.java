package io.myriad.hollow.core;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.Cidr;

/**
 * A simulated kubelet: registers its Node, renews its Lease, reports its status and runs its pods.
 *
 * <pre>
 *   (start) --registered--> write the lease, watch pods, then repeat: renew every quarter of the lease duration,
 *                           report the status at long intervals
 * </pre>
 *
 * <p>If the status of the node or a pod in the API differs from the kubelet's, the kubelet rewrites it: immediately
 * when a watch reports the difference, otherwise at the next lease renewal.
 *
 * <p>An existing Node is adopted with its running pods. A deleted Node is not registered again until the process
 * restarts, as with a real kubelet.
 */
final class Kubelet {
    private static final long RETRY_MILLIS = 1_000;
    private static final double RETRY_JITTER = 0.5;
    /** Number of lease renewals per lease duration. */
    private static final int RENEWALS_PER_DURATION = 4;
    private static final double RENEWAL_JITTER = 0.04;
    /** Lease renewals due within this window are batched, which saves thread wake-ups. */
    private static final long RENEWALS_TOGETHER_MILLIS = 50;
    private static final double STATUS_JITTER = 0.1;

    final int index;
    final String name;
    private final NodeApi api;
    private final KubeletContext context;
    private final NodePods pods;
    private String uid = "";
    /** The Lease as last returned by the API server, or empty. */
    private byte[] lease = {};
    private boolean leaseKnown;
    private Instant renewed = Instant.EPOCH;
    /** Time of the last attempt to write the lease. */
    private Instant lastLeaseAttempt = Instant.EPOCH;
    /** The last resource version at which the Node's status differed from the kubelet's. */
    private long differedAt;
    /** The resource version of the last status written. */
    private long reportedAt;
    /** Whether the node is presumed to be marked NotReady, even if no watch has reported that. */
    private boolean presumedNotReady;
    /** Whether a status update is in flight. */
    private boolean reporting;
    /** Whether the in-flight status update corrects a difference. */
    private boolean correctingStatus;
    private TimingWheel.@Nullable Timer nextReport;
    private TimingWheel.@Nullable Timer nextRenewal;
    private boolean watchesPods;
    private boolean gone;
    private NodeView view;

    Kubelet(int index, NodeApi api, KubeletContext context) {
        this.index = index;
        this.name = context.profile().namePrefix() + index;
        this.context = context;
        this.api = api;
        this.view = NodeView.of(context.profile(), name, List.of());
        this.pods = new NodePods(this, context);
    }

    void start() {
        api.register(index, name,
                NodeObjects.node(context.profile(), name, index, context.clock().instant()));
    }

    void handle(NodeInput input) {
        switch (input) {
            case NodeInput.Registered registered -> registered(registered);
            case NodeInput.LeaseWritten written -> leaseWritten(written);
            case NodeInput.StatusWritten written -> statusWritten(written);
            case NodeInput.StatusDiffers differs -> statusDiffers(differs.version());
            case NodeInput.ForPods forPods -> pods.handle(forPods);
        }
    }

    /** Resumes registration, renewals and reports after an unexpected error, which may have interrupted any of them. */
    void recover() {
        if (watchesPods) {
            reporting = false;
            renewAfter(context.jittered(RETRY_MILLIS, RETRY_JITTER));
            reportAfter(context.jittered(RETRY_MILLIS, RETRY_JITTER));
        } else {
            retry(this::start);
        }
    }

    boolean isReady() { return !uid.isEmpty() && leaseKnown; }

    int pods() {
        return pods.size();
    }

    // ---- node and status

    private void registered(NodeInput.Registered registered) {
        if (registered.uid().isEmpty()) {
            retry(this::start);
            return;
        }
        uid = registered.uid();
        lease = registered.lease();
        List<Cidr> own = context.profile().podRanges(index);
        List<Cidr> ranges = registered.podRanges().isEmpty()
                ? own
                : Stream.of(registered.podRanges().split(",")).map(Cidr::parse).toList();
        view = NodeView.of(context.profile(), name, Addresses.ofNode(index, ranges));
        api.nodeEvent(name, uid, "Starting", "Starting kubelet.");
        writeLease();
        if (!watchesPods) {
            pods.start(ranges);
            watchesPods = true;
        }
        if (registered.created()) {
            api.nodeEvent(name, uid, "NodeReady", "Node " + name + " status is now: NodeReady");
            reportLater();
        } else if (registered.reported() && !isStatusStale() && view.addresses().equals(Addresses.ofNode(index, own))) {
            // A random delay within the interval spreads the status updates of many nodes.
            reportAfter((long) (context.profile().statusIntervalMillis() * context.random().nextDouble()));
        } else {
            report();
        }
    }

    private void reportLater() {
        reportAfter(context.jittered(context.profile().statusIntervalMillis(), STATUS_JITTER));
    }

    private void reportAfter(long delayMillis) {
        if (nextReport != null) {
            nextReport.cancel();
        }
        nextReport = context.wheel().after(delayMillis, this::report);
    }

    private void report() {
        if (!gone && !reporting) {
            correctingStatus = isStatusStale();
            api.patchNode(index, name,
                    NodeObjects.heartbeat(context.profile(), name, view.addresses(), correctingStatus,
                            context.clock().instant()));
            reporting = true;
            presumedNotReady = false;
        }
    }

    private void statusWritten(NodeInput.StatusWritten written) {
        reporting = false;
        if (written.code() == 404) {
            gone = true;
            return;
        }
        if (!isSuccess(written.code())) {
            presumedNotReady |= correctingStatus;
            reportAfter(context.jittered(RETRY_MILLIS, RETRY_JITTER));
            return;
        }
        reportedAt = written.version();
        if (isStatusStale()) {
            report();
        } else {
            reportLater();
            if (correctingStatus) {
                pods.compare();
            }
        }
    }

    /** Handles a differing Node status. Stale watch events about a status that was already corrected are ignored. */
    private void statusDiffers(long version) {
        differedAt = Math.max(differedAt, version);
        if (!uid.isEmpty() && isStatusStale()) {
            report();
        }
    }

    private boolean isStatusStale() { return presumedNotReady || differedAt > reportedAt; }

    /**
     * Whether the Node's status in the API is up to date. Until it is, the node lifecycle controller keeps marking its
     * pods as not ready.
     */
    boolean isReported() { return !isStatusStale() && !reporting; }

    // ---- lease

    private void writeLease() {
        Instant now = context.clock().instant();
        lastLeaseAttempt = now;
        if (lease.length == 0) {
            api.createLease(index, NodeObjects.lease(context.profile(), name, uid, now));
        } else {
            api.renewLease(index, name, NodeObjects.renewed(lease, now));
        }
    }

    private void renewAfter(long delayMillis) {
        if (nextRenewal != null) {
            nextRenewal.cancel();
        }
        nextRenewal = context.wheel().afterAtLeast(delayMillis, RENEWALS_TOGETHER_MILLIS, this::renew);
    }

    private void renew() {
        if (!gone) {
            writeLease();
        }
    }

    private void leaseWritten(NodeInput.LeaseWritten written) {
        if (isSuccess(written.code())) {
            boolean first = !leaseKnown;
            Instant now = context.clock().instant();
            // A slow response does not count as expiry: status updates from all nodes would keep a slow server
            // overloaded.
            boolean hadEnded = !first
                    && renewed.plusSeconds(context.profile().leaseDurationSeconds()).isBefore(lastLeaseAttempt);
            long interval = context.profile().leaseDurationSeconds() * 1_000L / RENEWALS_PER_DURATION;
            boolean late = renewed.plusMillis(interval + interval / 2).isBefore(now);
            renewed = now;
            lease = written.lease();
            leaseKnown = true;
            // At startup and after an outage all nodes renew at once. A random interval spreads them out again.
            long next = first || late
                    ? (long) (interval * context.random().nextDouble())
                    : context.jittered(interval, RENEWAL_JITTER);
            renewAfter(next);
            pods.review();
            if (hadEnded) {
                presumedNotReady = true; // the node watch that would report NotReady may be the last to reconnect
                report();
            }
        } else if (written.code() == 409) {
            api.readLease(index, name);
            reportedAt = 0; // the store may have been restored from a backup
            if (isStatusStale()) {
                report();
            }
        } else {
            if (written.code() == 404) {
                lease = written.lease();
            }
            retry(this::renew);
        }
    }

    /** Returns what the kubelet knows of its Node. */
    NodeView view() {
        return view;
    }

    // ---- errors

    private void retry(Runnable task) {
        context.wheel().after(context.jittered(RETRY_MILLIS, RETRY_JITTER), task);
    }

    static boolean isSuccess(int code) {
        return code >= 200 && code < 300;
    }
}
