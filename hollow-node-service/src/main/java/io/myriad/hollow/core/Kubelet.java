package io.myriad.hollow.core;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Cidr;
import io.myriad.api.value.Quantity;

/**
 * A simulated kubelet: registers its Node, renews its Lease, reports its status and runs its pods.
 *
 * <pre>
 *   (start) --registered--> lease written, pods watched, then for ever: renew every quarter of the lease's duration,
 *                           report the status at long intervals
 * </pre>
 *
 * <p>If the API shows another state of the node or its pods than the kubelet knows, the kubelet writes its own again:
 * at once when a watch reports the difference, else with the next renewal of the lease.
 *
 * <p>An existing Node is adopted with its running pods. A Node that is deleted stays deleted until the process
 * restarts, as with a real kubelet.
 */
final class Kubelet {
    private static final long RETRY_MILLIS = 1_000;
    private static final double RETRY_JITTER = 0.5;
    /** The lease is renewed in this part of its duration. */
    private static final int RENEWALS_PER_DURATION = 4;
    private static final double RENEWAL_JITTER = 0.04;
    /** Leases due within this time are renewed together: each costs less, since no thread sleeps in between. */
    private static final long RENEWALS_TOGETHER_MILLIS = 50;
    private static final double STATUS_JITTER = 0.1;

    final int index;
    final String name;
    final PodEvents events;
    final KubeletContext context;
    private final Map<String, PodWorker> pods = new HashMap<>();
    private String uid = "";
    /** The lease as the API has it, or empty. */
    private byte[] lease = {};
    private boolean leaseKnown;
    private Instant renewed = Instant.EPOCH;
    /** When it was last tried to write the lease. */
    private Instant tried = Instant.EPOCH;
    /** The resource version at which the API last said something else of the node than its kubelet does. */
    private long differedAt;
    /** The resource version of the last status written. */
    private long reportedAt;
    /** The node counts as lost, whatever the API is known to say of it. */
    private boolean lost;
    /** A status is being written. */
    private boolean reporting;
    /** The one being written puts something right. */
    private boolean correcting;
    private TimingWheel.@Nullable Timer nextReport;
    private TimingWheel.@Nullable Timer nextRenewal;
    private boolean watchesPods;
    private boolean gone;
    private @Nullable PodAddresses addresses;
    private List<String> hostAddresses = List.of();

    Kubelet(int index, KubeletContext context) {
        this.index = index;
        this.name = context.profile().namePrefix() + index;
        this.context = context;
        this.events = new PodEvents(context.api(), name);
    }

    void start() {
        context.api().register(index, name,
                NodeObjects.node(context.profile(), name, index, context.clock().instant()));
    }

    void handle(NodeInput input) {
        switch (input) {
            case NodeInput.Registered registered -> registered(registered);
            case NodeInput.LeaseWritten written -> leaseWritten(written);
            case NodeInput.StatusWritten written -> statusWritten(written);
            case NodeInput.StatusDiffers differs -> statusDiffers(differs.version());
            case NodeInput.PodSeen seen -> podSeen(seen);
            case NodeInput.PodsListed listed -> context.mounts().podsListed(index);
            case NodeInput.ObjectRead read -> context.objects().read(read);
            case NodeInput.CommandsRun run -> context.commands().finished(run);
            case NodeInput.PodWritten written -> {
                context.podWrites().answered();
                PodWorker pod = pods.get(written.uid());
                if (pod != null) {
                    pod.written(written.code());
                }
            }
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
        hostAddresses = Addresses.ofNode(index, ranges);
        if (!watchesPods) {
            addresses = new PodAddresses(ranges);
        }
        context.api().nodeEvent(name, uid, "Starting", "Starting kubelet.");
        writeLease();
        if (!watchesPods) {
            context.api().watchPods(index, name);
            watchesPods = true;
        }
        if (registered.created()) {
            context.api().nodeEvent(name, uid, "NodeReady", "Node " + name + " status is now: NodeReady");
            reportLater();
        } else if (registered.reported() && !isWrong() && hostAddresses.equals(Addresses.ofNode(index, own))) {
            // Some time in the interval, which spreads the reports of many nodes.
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
            correcting = isWrong();
            context.api().patchNode(index, name,
                    NodeObjects.heartbeat(context.profile(), name, hostAddresses, correcting,
                            context.clock().instant()));
            reporting = true;
            lost = false;
        }
    }

    private void statusWritten(NodeInput.StatusWritten written) {
        reporting = false;
        if (written.code() == 404) {
            gone = true;
            return;
        }
        if (!isSuccess(written.code())) {
            lost |= correcting;
            reportAfter(context.jittered(RETRY_MILLIS, RETRY_JITTER));
            return;
        }
        reportedAt = written.version();
        if (isWrong()) {
            report();
        } else {
            reportLater();
            if (correcting) {
                pods.values().forEach(pod -> pod.guard(PodWorker::compare));
            }
        }
    }

    /** A watch may show late what has been put right since. */
    private void statusDiffers(long version) {
        differedAt = Math.max(differedAt, version);
        if (!uid.isEmpty() && isWrong()) {
            report();
        }
    }

    private boolean isWrong() { return lost || differedAt > reportedAt; }

    /** Whether the API has the node as its kubelet reports it. Until then pods are marked as not ready again and again. */
    boolean isReported() {
        return !isWrong() && !reporting;
    }

    // ---- lease

    private void writeLease() {
        Instant now = context.clock().instant();
        tried = now;
        if (lease.length == 0) {
            context.api().createLease(index, NodeObjects.lease(context.profile(), name, uid, now));
        } else {
            context.api().renewLease(index, name, NodeObjects.renewed(lease, now));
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
            // Not if only the answer took so long: a status of every node would keep a slow server slow.
            boolean hadEnded = !first && renewed.plusSeconds(context.profile().leaseDurationSeconds()).isBefore(tried);
            long interval = context.profile().leaseDurationSeconds() * 1_000L / RENEWALS_PER_DURATION;
            boolean late = renewed.plusMillis(interval + interval / 2).isBefore(now);
            renewed = now;
            lease = written.lease();
            leaseKnown = true;
            // At the start and after an outage all nodes renew at once. An interval of any length spreads them again.
            long next = first || late
                    ? (long) (interval * context.random().nextDouble())
                    : context.jittered(interval, RENEWAL_JITTER);
            renewAfter(next);
            pods.values().forEach(pod -> pod.guard(PodWorker::review));
            if (hadEnded) {
                lost = true; // the watch that would say so may come back last
                report();
            }
        } else if (written.code() == 409) {
            context.api().readLease(index, name);
            reportedAt = 0; // the API may have gone back to a backup
            if (isWrong()) {
                report();
            }
        } else {
            if (written.code() == 404) {
                lease = written.lease();
            }
            retry(this::renew);
        }
    }

    // ---- pods

    private void podSeen(NodeInput.PodSeen seen) {
        PodView before = seen.before();
        PodView now = seen.now();
        if (before != null && (now == null || !now.uid().equals(before.uid()))) {
            PodWorker worker = pods.remove(before.uid());
            if (worker != null) {
                worker.gone();
            }
        }
        PodAddresses range = addresses;
        if (now != null && range != null) {
            pods.computeIfAbsent(now.uid(), added -> new PodWorker(now, this, range)).guard(worker -> worker.seen(now));
        }
    }

    /** The addresses of the machine, which pods on the host's network share. */
    List<String> hostAddresses() {
        return hostAddresses;
    }

    /** Whether another pod has one of the ports. */
    boolean hasTaken(PodWorker worker, List<HostPort> ports) {
        Set<HostPort> taken = new HashSet<>();
        pods.values().stream().filter(other -> other != worker)
                .forEach(other -> other.hostPorts().forEach(port -> taken.addAll(port.claims())));
        return ports.stream().flatMap(port -> port.conflicts().stream()).anyMatch(taken::contains);
    }

    /** Why the node cannot give a pod of its own the resources of a spec, or empty. */
    String lacks(PodWorker worker, PodSpec spec) {
        for (String resource : List.of("cpu", "memory")) {
            long capacity = resource.equals("cpu") ? context.profile().milliCpu() : context.profile().memoryBytes();
            long wanted = amount(resource, spec.resources().path("requests"));
            long used = 0;
            for (PodWorker other : pods.values()) {
                used += other == worker ? 0 : amount(resource, other.requests());
            }
            if (wanted > capacity - used) {
                return "Node didn't have enough resource: " + resource + ", requested: " + wanted + ", used: " + used
                        + ", capacity: " + capacity;
            }
        }
        return "";
    }

    private static long amount(String resource, JsonNode requests) {
        String text = requests.path(resource).asString("0");
        return resource.equals("cpu") ? Quantity.parse(text).milliValue() : Quantity.parse(text).value();
    }

    // ---- errors

    private void retry(Runnable task) {
        context.wheel().after(context.jittered(RETRY_MILLIS, RETRY_JITTER), task);
    }

    static boolean isSuccess(int code) {
        return code >= 200 && code < 300;
    }
}
