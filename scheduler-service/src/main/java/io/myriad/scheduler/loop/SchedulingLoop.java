package io.myriad.scheduler.loop;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.scheduler.core.ClusterState;
import io.myriad.scheduler.core.Decision;
import io.myriad.scheduler.core.ExtenderException;
import io.myriad.scheduler.core.ExtensionPoint;
import io.myriad.scheduler.core.ProfileScheduler;
import io.myriad.scheduler.core.SchedulingAlgorithm;
import io.myriad.scheduler.core.VolumeRequirements;
import io.myriad.scheduler.device.AllocationException;
import io.myriad.scheduler.device.DeviceClaim;
import io.myriad.scheduler.model.Node;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.queue.ClusterEvent;
import io.myriad.scheduler.queue.Overtaking;
import io.myriad.scheduler.queue.QueuedPod;
import io.myriad.scheduler.queue.SchedulingQueue;

/**
 * The scheduling loop. A single thread owns the cluster state and the queue, so that no locks are needed and every
 * decision is based on a consistent state.
 *
 * <p>Watches {@link #submit} changes to a bounded mailbox. {@link #step} applies them and schedules the pods at the
 * head of the queue. A scheduled pod is <em>assumed</em> on its node while it is bound in the background; if binding
 * fails, it is removed from the node again. While too many writes are in flight, pods stay in the queue.
 *
 * <p>A standby does the same except for scheduling pods, so that it can take over at once.
 */
public final class SchedulingLoop {
    private static final Logger log = LoggerFactory.getLogger(SchedulingLoop.class);

    /** Capacity of the mailbox. */
    private static final int MAILBOX_MAX = 65_536;
    /** Maximum number of inputs applied before pods are scheduled again. */
    private static final int INPUTS_PER_STEP = 4_096;
    /** Maximum number of pods attempted before inputs are applied again. */
    private static final int PODS_PER_STEP = 64;
    private static final long FLUSH_INTERVAL_MILLIS = 30_000;
    private static final long NAP_MAX_MILLIS = 1_000;

    /** An in-flight binding, with the start times of its scheduling cycle and its reservation. */
    private record Binding(QueuedPod queued, long startNanos, long reservedNanos) {}

    private final ClusterState cluster;
    private final Map<String, ProfileScheduler> algorithms = new HashMap<>();
    private final SchedulingQueue queue;
    private final Overtaking overtaking;
    private final PodWriter writer;
    private final LoopListener listener;
    private final ArrayBlockingQueue<Input> mailbox = new ArrayBlockingQueue<>(MAILBOX_MAX);
    private final List<Input> batch = new ArrayList<>(INPUTS_PER_STEP);
    private final Map<String, Pod> placed = new HashMap<>();
    private final Map<String, Binding> binding = new HashMap<>();
    private final AwaitedClaims awaited = new AwaitedClaims();
    private final DeviceBinding devices;
    private final FailureHandler failures;
    private boolean synced;
    private boolean leading;
    private long flushMillis;
    private volatile long delayMillis;

    /** @param algorithms one per profile; only pods with a matching scheduler name are scheduled */
    public SchedulingLoop(ClusterState cluster, List<ProfileScheduler> algorithms, SchedulingQueue queue,
            PodWriter writer,
            LoopListener listener) {
        this.cluster = cluster;
        algorithms.forEach(algorithm -> this.algorithms.put(algorithm.profile().schedulerName(), algorithm));
        this.queue = queue;
        this.overtaking = new Overtaking(cluster, queue);
        this.writer = writer;
        this.listener = listener;
        this.devices = new DeviceBinding(cluster.devices(), writer, listener);
        this.failures = new FailureHandler(cluster, queue, writer, listener);
    }

    // ---- main loop

    /** Enqueues an input. Blocks while the mailbox is full. Thread-safe. */
    public void submit(Input input) {
        try {
            mailbox.put(input);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs the loop until the thread is interrupted. */
    public void run(LongSupplier millis) {
        while (!Thread.currentThread().isInterrupted()) {
            long napMillis = step(millis.getAsLong());
            try {
                Input input = napMillis <= 0 ? null : mailbox.poll(napMillis, TimeUnit.MILLISECONDS);
                if (input != null) {
                    take(input, millis.getAsLong());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Applies the queued inputs and attempts a batch of pods.
     *
     * @param nowMillis the current time on a monotonic clock
     * @return the milliseconds until the next step is due without new input; 0 for immediately
     */
    public long step(long nowMillis) {
        batch.clear();
        mailbox.drainTo(batch, INPUTS_PER_STEP);
        for (Input input : batch) {
            take(input, nowMillis);
        }
        giveUpOnClaims(nowMillis);
        queue.tick(nowMillis);
        if (nowMillis - flushMillis >= FLUSH_INTERVAL_MILLIS) {
            flushMillis = nowMillis;
            queue.flush(nowMillis);
        }
        int tried = 0;
        boolean more = leading && synced;
        while (more && tried < PODS_PER_STEP) {
            more = writer.availableBindings() > 0 && tryNext(nowMillis);
            tried++;
        }
        delayMillis = leading ? queue.delayMillis(nowMillis) : 0;
        listener.stepped(queue, placed.size(), binding.size(), cluster.nodes(),
                algorithms.values().stream().mapToInt(algorithm -> algorithm.algorithm().classes()).sum());
        if (more || batch.size() == INPUTS_PER_STEP) {
            return 0;
        }
        return Math.clamp(queue.dueMillis() - nowMillis, 1, NAP_MAX_MILLIS);
    }

    /** Returns for how many seconds the next pod has waited; 0 on a standby. Thread-safe. */
    public double delaySeconds() {
        return delayMillis / 1e3;
    }

    // ---- inputs

    /** Applies an input. An error is logged and does not affect other inputs. */
    private void take(Input input, long nowMillis) {
        try {
            apply(input, nowMillis);
        } catch (RuntimeException | Error e) {
            if (input instanceof Input.PodSeen seen && seen.now() != null) {
                log.error("Failed to process pod {}", seen.now().key(), e);
                writer.event(seen.now(), true, "FailedScheduling", "Scheduling", "Cannot process the pod: " + e);
            } else {
                log.error("Failed to process {}", input.getClass().getSimpleName(), e);
            }
        }
    }

    private void apply(Input input, long nowMillis) {
        switch (input) {
            case Input.PodSeen seen -> podSeen(seen, nowMillis);
            case Input.Inspect request -> request.snapshot().complete(queue.snapshot());
            case Input.NodeSeen seen -> nodeSeen(seen, nowMillis);
            case Input.NamespaceSeen seen -> cluster.setNamespace(seen.name(), seen.labels());
            case Input.ServiceSeen seen -> cluster.setService(seen.namespace(), seen.name(), seen.selector());
            case Input.WorkloadSeen seen -> cluster.setWorkload(seen.namespace(), seen.workload(), seen.selector());
            case Input.BudgetSeen seen -> failures.setBudget(seen.namespace(), seen.name(), seen.now());
            case Input.ClaimSeen seen -> claimSeen(seen, nowMillis);
            case Input.VolumeSeen seen -> {
                cluster.volumes().setVolume(seen.name(), seen.now());
                if (seen.now() != null && seen.now().isFree()
                        && (seen.before() == null || !seen.before().isFree())) {
                    queue.onClusterEvent(new ClusterEvent.VolumeFreed(seen.now().className()), nowMillis);
                }
            }
            case Input.StorageClassSeen seen -> {
                cluster.volumes().setClass(seen.name(), seen.now());
                queue.onClusterEvent(new ClusterEvent.StorageClassChanged(seen.before() == null), nowMillis);
            }
            case Input.DriverSeen seen -> {
                cluster.volumes().setDriver(seen.name(), seen.now());
                queue.onClusterEvent(new ClusterEvent.StorageReported("CSIDriverUpdate"), nowMillis);
            }
            case Input.NodeDriversSeen seen -> {
                cluster.volumes().setDriversOf(seen.node(), seen.now());
                queue.onClusterEvent(new ClusterEvent.StorageReported(
                        seen.before() == null ? "CSINodeAdd" : "CSINodeUpdate"), nowMillis);
            }
            case Input.CapacitySeen seen -> {
                cluster.volumes().setCapacity(seen.namespace(), seen.name(), seen.now());
                queue.onClusterEvent(new ClusterEvent.StorageReported(
                        seen.before() == null ? "CSIStorageCapacityAdd" : "CSIStorageCapacityUpdate"), nowMillis);
            }
            case Input.AttachmentSeen seen -> {
                cluster.volumes().setAttachment(seen.name(), seen.now());
                if (seen.now() == null) {
                    queue.onClusterEvent(new ClusterEvent.StorageReported("VolumeAttachmentDelete"), nowMillis);
                }
            }
            case Input.DeviceClaimSeen seen -> deviceClaimSeen(seen, nowMillis);
            case Input.SliceSeen seen -> {
                cluster.devices().setSlice(seen.name(), seen.now());
                devicesReported("ResourceSlice", seen.before(), seen.now(), nowMillis);
            }
            case Input.DeviceClassSeen seen -> {
                cluster.devices().setClass(seen.name(), seen.now());
                devicesReported("DeviceClass", seen.before(), seen.now(), nowMillis);
            }
            case Input.TaintRuleSeen seen -> {
                cluster.devices().setTaintRule(seen.name(), seen.now());
                queue.onClusterEvent(new ClusterEvent.DevicesReported("ResourceSliceUpdate"), nowMillis);
            }
            case Input.Reserved reserved -> {
                reserved.claims().forEach(claim -> cluster.devices().setClaim(claim.namespace(), claim.name(), claim));
                whenReady(reserved.pod(), nowMillis);
            }
            case Input.Synced synchronised -> synced = true;
            case Input.Leading now -> {
                leading = now.leads();
                now.taken().complete(null);
            }
            case Input.Bound bound -> bound(bound, nowMillis);
        }
    }

    private void podSeen(Input.PodSeen seen, long nowMillis) {
        Pod before = seen.before();
        Pod now = seen.now();
        // A pod loses its node only if the store is restored from a snapshot.
        if (before != null && (now == null || !now.uid().equals(before.uid())
                || now.node().isEmpty() && !before.node().isEmpty())) {
            devices.forget(before);
            podGone(before.uid(), nowMillis);
        }
        if (now == null) {
            return;
        }
        if (!now.node().isEmpty()) {
            podPlaced(now, nowMillis);
        } else if (now.pending() != null && algorithms.containsKey(now.pending().schedulerName())
                && !placed.containsKey(now.uid())) {
            failures.followNomination(now, now.pending().nominatedNode());
            queue.seen(devices.gated(now), nowMillis);
        }
    }

    private void podPlaced(Pod now, long nowMillis) {
        Pod known = placed.put(now.uid(), now);
        if (known == null) {
            cluster.addPod(now);
            queue.onClusterEvent(new ClusterEvent.PodPlaced(now), nowMillis);
        } else if (known.node().equals(now.node())) {
            cluster.updatePod(now);
            if (known.template() != now.template() || known.terminating() != now.terminating()) {
                queue.onClusterEvent(new ClusterEvent.PodChanged(known, now), nowMillis);
            }
        } else {
            cluster.removePod(known);
            cluster.addPod(now);
            queue.onClusterEvent(new ClusterEvent.PodRemoved(known), nowMillis);
        }
        if (!binding.containsKey(now.uid())) {
            failures.clearNomination(now.uid());
            queue.gone(now.uid());
        }
    }

    private void podGone(String uid, long nowMillis) {
        Pod known = placed.remove(uid);
        if (known != null) {
            cluster.removePod(known);
        }
        if (known != null && binding.containsKey(uid) && (awaited.end(uid) || devices.isPreparing(uid))) {
            cluster.volumes().revertAssumed(uid);
            devices.release(known);
            binding.remove(uid); // no binding result will arrive
        }
        failures.clearNomination(uid);
        queue.gone(uid);
        if (known != null) {
            queue.onClusterEvent(new ClusterEvent.PodRemoved(known), nowMillis);
        }
    }

    private void claimSeen(Input.ClaimSeen seen, long nowMillis) {
        cluster.volumes().setClaim(seen.namespace(), seen.name(), seen.now());
        queue.onClusterEvent(new ClusterEvent.ClaimChanged(seen.namespace(), seen.name(), seen.before() == null),
                nowMillis);
        for (Pod pod : awaited.of(seen.namespace(), seen.name())) {
            VolumeRequirements volumes = cluster.volumes().needs(pod);
            boolean takenBack = seen.now() != null && seen.before() != null && !seen.now().isBindingComplete()
                    && !seen.before().selectedNode().isEmpty() && seen.now().selectedNode().isEmpty();
            if (!volumes.refusal().isEmpty() || takenBack) {
                bound(new Input.Bound(pod, Input.Bound.Outcome.FAILED, "binding volumes: " + (takenBack
                        ? "provisioning failed for PVC \"" + seen.name() + "\""
                        : volumes.refusal())), nowMillis);
            } else if (volumes.unbound().isEmpty()) {
                awaited.end(pod.uid());
                devices.bind(pod);
            }
        }
    }

    private void deviceClaimSeen(Input.DeviceClaimSeen seen, long nowMillis) {
        if (seen.now() != null && seen.now().isOlderThan(seen.before())) {
            // The store was restored from a snapshot, so the cached version is no longer valid.
            cluster.devices().setClaim(seen.namespace(), seen.name(), null);
        }
        cluster.devices().setClaim(seen.namespace(), seen.name(), seen.now());
        for (Pod pod : devices.waitingFor(seen.namespace(), seen.name())) {
            if (queue.get(pod.uid()) != null) {
                queue.seen(devices.gated(pod), nowMillis);
            }
        }
        DeviceClaim before = seen.before();
        boolean freed = before != null && (before.allocation() != null || before.extended())
                && (seen.now() == null || before.allocation() != null && seen.now().allocation() == null);
        if (freed || seen.now() != null && !seen.now().hasStatusOf(seen.before())) {
            queue.onClusterEvent(
                    new ClusterEvent.DeviceClaimChanged(seen.namespace(), seen.name(), seen.before() == null,
                            freed),
                    nowMillis);
        }
        devices.preparingWith(seen.namespace(), seen.name()).forEach(pod -> whenReady(pod, nowMillis));
    }

    private void devicesReported(String kind, @Nullable Object before, @Nullable Object now, long nowMillis) {
        if (now != null) {
            queue.onClusterEvent(new ClusterEvent.DevicesReported(kind + (before == null ? "Add" : "Update")),
                    nowMillis);
        }
    }

    /** Binds a pod once the drivers report its devices' binding conditions in the claims. */
    private void whenReady(Pod pod, long nowMillis) {
        if (!binding.containsKey(pod.uid())) {
            return;
        }
        switch (cluster.devices().readiness(pod)) {
            case READY -> {
                devices.prepared(pod, "success", nowMillis);
                writer.bind(pod);
            }
            case WAITING -> devices.await(pod, nowMillis, algorithmOf(pod).profile().devices().readyMillis());
            case FAILED -> notReady(pod, "failure", "device binding failed", nowMillis);
        }
    }

    private void notReady(Pod pod, String status, String why, long nowMillis) {
        devices.prepared(pod, status, nowMillis);
        bound(new Input.Bound(pod, Input.Bound.Outcome.FAILED, "running PreBind plugin \"DynamicResources\": " + why),
                nowMillis);
    }

    private void giveUpOnClaims(long nowMillis) {
        for (Pod pod = devices.overdue(nowMillis); pod != null; pod = devices.overdue(nowMillis)) {
            notReady(pod, "timeout", "device binding timeout", nowMillis);
        }
        for (Pod pod = awaited.overdue(nowMillis); pod != null; pod = awaited.overdue(nowMillis)) {
            bound(new Input.Bound(pod, Input.Bound.Outcome.FAILED, "binding volumes: context deadline exceeded"),
                    nowMillis);
        }
    }

    private void nodeSeen(Input.NodeSeen seen, long nowMillis) {
        if (seen.now() != null) {
            cluster.setNode(seen.now());
            queue.onClusterEvent(new ClusterEvent.NodeChanged(seen.before(), seen.now()), nowMillis);
        } else if (seen.before() != null) {
            cluster.removeNode(seen.before().name());
            queue.onClusterEvent(new ClusterEvent.NodeRemoved(seen.before()), nowMillis);
        }
    }

    // ---- scheduling

    private boolean tryNext(long nowMillis) {
        Overtaking.Turn turn = overtaking.next(nowMillis, pod -> algorithmOf(pod).algorithm().decide(pod, nowMillis));
        QueuedPod queued = turn != null ? turn.queued() : queue.next(nowMillis);
        if (queued == null) {
            return false;
        }
        Pod pod = queued.pod();
        if (pod.terminating()) {
            writer.event(pod, true, "FailedScheduling", "Scheduling", "skip schedule deleting pod: " + pod.key());
            return true;
        }
        ProfileScheduler algorithm = algorithmOf(pod);
        long startNanos = turn != null ? turn.startNanos() : System.nanoTime();
        try {
            Decision decision = turn != null ? turn.place() : algorithm.algorithm().decide(pod, nowMillis);
            decided(algorithm, decision instanceof Decision.Scheduled, System.nanoTime() - startNanos);
            switch (decision) {
                case Decision.Scheduled place -> assume(queued, place, startNanos, nowMillis);
                case Decision.Unschedulable refuse ->
                    failures.refuse(queued, algorithm.preemptor(), refuse, nowMillis, startNanos);
            }
        } catch (ExtenderException | AllocationException e) {
            log.warn("Failed to schedule pod {}: {}", pod.key(), e.getMessage());
            listener.attempted("error", queued, System.nanoTime() - startNanos);
            queue.failed(queued, nowMillis);
            failures.explain(pod, "SchedulerError", String.valueOf(e.getMessage()), "");
        } catch (RuntimeException | Error e) {
            log.error("Failed to schedule pod {}", pod.key(), e);
            Pod assumed = placed.get(pod.uid());
            if (assumed != null && binding.containsKey(pod.uid())) {
                bound(new Input.Bound(assumed, Input.Bound.Outcome.FAILED, e.toString()), nowMillis);
                return true;
            }
            listener.attempted("error", queued, System.nanoTime() - startNanos);
            queue.failed(queued, nowMillis);
            failures.explain(pod, "SchedulerError", e.toString(), "");
        }
        return true;
    }

    private void decided(ProfileScheduler algorithm, boolean placed, long nanos) {
        SchedulingAlgorithm placer = algorithm.algorithm();
        String profile = algorithm.profile().schedulerName();
        listener.decided(nanos);
        listener.passed(ExtensionPoint.PRE_FILTER, profile, true, placer.preparationNanos());
        listener.passed(ExtensionPoint.FILTER, profile, placed,
                nanos - placer.preparationNanos() - placer.scoringNanos());
        if (placed) {
            listener.passed(ExtensionPoint.SCORE, profile, true, placer.scoringNanos());
        }
    }

    private ProfileScheduler algorithmOf(Pod pod) {
        ProfileScheduler algorithm = pod.pending() == null ? null : algorithms.get(pod.pending().schedulerName());
        if (algorithm == null) {
            throw new IllegalStateException("no profile schedules pod " + pod.key());
        }
        return algorithm;
    }

    private void assume(QueuedPod queued, Decision.Scheduled place, long startNanos, long nowMillis) {
        long reservedNanos = System.nanoTime();
        Pod assumed = queued.pod().on(place.node());
        cluster.addPod(assumed);
        placed.put(assumed.uid(), assumed);
        binding.put(assumed.uid(), new Binding(queued, startNanos, reservedNanos));
        failures.clearNomination(assumed.uid());
        VolumeRequirements volumes = cluster.volumes().needs(assumed);
        Node target = cluster.node(place.node());
        VolumeRequirements.Bindings supply = volumes.unbound().isEmpty() || target == null
                ? null
                : volumes.supply(target);
        if (target != null) {
            devices.reserve(assumed, place.devices(), target);
        }
        listener.passed(ExtensionPoint.RESERVE, queued.profile(), true, System.nanoTime() - reservedNanos);
        if (supply == null) {
            devices.bind(assumed);
        } else {
            awaited.begin(assumed, volumes.missing(),
                    nowMillis, algorithmOf(assumed).profile().volumes().waitMillis());
            supply.staticBindings().values().forEach(volume -> cluster.volumes().assume(volume.name(), assumed));
            writer.bindVolumes(assumed, supply);
        }
    }

    private void bound(Input.Bound bound, long nowMillis) {
        Pod pod = bound.pod();
        if (awaited.end(pod.uid())) {
            cluster.volumes().revertAssumed(pod.uid());
        }
        Binding done = binding.remove(pod.uid());
        if (done == null) {
            return;
        }
        QueuedPod queued = done.queued;
        long now = System.nanoTime();
        long nanos = now - done.startNanos;
        listener.passed(ExtensionPoint.BIND, queued.profile(), bound.outcome() == Input.Bound.Outcome.BOUND,
                now - done.reservedNanos);
        if (bound.outcome() == Input.Bound.Outcome.BOUND) {
            log.debug("Bound pod {} to node {}", pod.key(), pod.node());
            listener.bound(queued, nanos, nowMillis);
            queue.gone(pod.uid());
            writer.event(pod, false, "Scheduled", "Binding",
                    "Successfully assigned " + pod.key() + " to " + pod.node());
            queue.onClusterEvent(new ClusterEvent.PodPlaced(pod), nowMillis);
            return;
        }
        if (devices.release(pod)) {
            queue.onClusterEvent(new ClusterEvent.DeviceClaimChanged(pod.namespace(), "", false, true), nowMillis);
        }
        if (placed.get(pod.uid()) == pod) {
            placed.remove(pod.uid());
            cluster.removePod(pod);
            queue.onClusterEvent(new ClusterEvent.PodRemoved(pod), nowMillis);
        }
        if (placed.containsKey(pod.uid())) {
            queue.gone(pod.uid()); // another client has bound it
        } else {
            notBound(queued, bound, nanos, nowMillis);
        }
    }

    private void notBound(QueuedPod queued, Input.Bound bound, long nanos, long nowMillis) {
        Pod pod = bound.pod();
        switch (bound.outcome()) {
            case GONE -> log.debug("pod {} is gone", pod.key()); // the watch reports the deletion too
            case NOT_SENT -> queue.failed(queued, nowMillis);
            case FAILED -> {
                log.warn("Failed to bind pod {} to node {}: {}", pod.key(), pod.node(), bound.error());
                listener.attempted("error", queued, nanos);
                if (queue.get(pod.uid()) != null) {
                    queue.failed(queued, nowMillis);
                    failures.explain(queued.pod(), "SchedulerError", bound.error(), "");
                }
            }
            case BOUND -> throw new IllegalArgumentException("bound");
        }
    }

}
