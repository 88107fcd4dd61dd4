package io.myriad.bench.clients;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.bench.Figure;
import io.myriad.bench.Latencies;
import io.myriad.bench.StoredObjects;
import io.myriad.bench.Waiting;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.local.cluster.ServiceKind;

/**
 * Keeps creating ReplicaSets of one pod, and deletes each when its pod is ready. That takes the controllers, the
 * scheduler and a node, so it shows when any of them pauses.
 */
public final class PodProbes implements AutoCloseable {
    static final String SLOWEST = "new pod ready, slowest";

    private static final long TICK_MILLIS = 100;
    private static final int TICKS_PER_PROBE = 10;
    private static final int MAX_PENDING = 300;
    private static final Duration READY_LIMIT = Duration.ofMinutes(2);

    private record Pod(String replicaSet, long version, boolean bound, boolean ready) {
        static Pod of(ApiObject pod) {
            JsonNode content = pod.content();
            return new Pod(pod.labels().getOrDefault("app", ""), Long.parseLong(pod.resourceVersion()),
                    !content.path("spec").path("nodeName").asString("").isEmpty(),
                    content.path("status").path("conditions").valueStream()
                            .anyMatch(condition -> condition.path("type").asString("").equals("Ready")
                                    && condition.path("status").asString("").equals("True")));
        }
    }

    private record Lease(long version, String holder, String acquireTime) {
        static Lease of(ApiObject lease) {
            JsonNode spec = lease.content().path("spec");
            return new Lease(Long.parseLong(lease.resourceVersion()), spec.path("holderIdentity").asString(""),
                    spec.path("acquireTime").asString(""));
        }
    }

    private final StrictRequests requests;
    private final Workspace workspace;
    private final LeaderTerms controller = new LeaderTerms();
    private final LeaderTerms scheduler = new LeaderTerms();
    /** The creation times of the ReplicaSets whose pod is not ready yet. */
    private final Map<String, Long> pending = new ConcurrentHashMap<>();
    private final Latencies latencies = new Latencies();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread thread = Thread.ofVirtual().unstarted(this::run);
    private volatile BooleanSupplier hurried = () -> false;
    private volatile boolean suspended;
    private volatile Map<String, String> nodeSelector = Map.of();

    PodProbes(StrictRequests requests, Workspace workspace, InformerFactory informers) {
        this.requests = requests;
        this.workspace = workspace;
        informers.informer(InformerSpec.of(Resources.PODS, pod -> Pod.of(pod)).in(workspace.name()))
                .addHandler(new InformerHandler<>() {
                    @Override
                    public void added(ObjectKey key, Pod now, boolean initial) {
                        controller.write(key.name(), now.version, System.nanoTime());
                        changed(key, false, now);
                    }

                    @Override
                    public void updated(ObjectKey key, Pod before, Pod now) {
                        changed(key, before.bound, now);
                    }
                });
        Informer<Lease> leases = informers
                .informer(InformerSpec.of(Resources.LEASES, lease -> Lease.of(lease)).in("kube-system"));
        Map<String, LeaderTerms> byLease = Map.of("kube-controller-manager", controller, "kube-scheduler", scheduler);
        leases.addHandler(InformerHandler.ofKey(key -> {
            Lease lease = leases.get(key);
            LeaderTerms terms = byLease.get(key.name());
            if (lease != null && terms != null) {
                terms.lease(lease.version, lease.holder, lease.acquireTime);
            }
        }));
    }

    /** Returns the terms of the controllers or of the scheduler. */
    public LeaderTerms terms(ServiceKind kind) {
        return kind == ServiceKind.CONTROLLER ? controller : scheduler;
    }

    void start() {
        thread.start();
    }

    /** Probes at every tick until a service's next handover has been measured. Returns once that rate is established. */
    public void expectHandover(ServiceKind kind) throws InterruptedException {
        int known = terms(kind).pausesNanos().size();
        long deadlineNanos = System.nanoTime() + READY_LIMIT.toNanos();
        hurried = () -> terms(kind).pausesNanos().size() == known && System.nanoTime() - deadlineNanos < 0;
        Thread.sleep(TICK_MILLIS * TICKS_PER_PROBE);
    }

    /** Creates no more pods until {@link #resume}, and waits for the pending ones. */
    public void suspend() throws InterruptedException {
        suspended = true;
        Waiting.until(READY_LIMIT, pending::isEmpty);
    }

    public void resume() {
        suspended = false;
    }

    /** Restricts further pods to the nodes with these labels. */
    public void selectNodes(Map<String, String> labels) {
        nodeSelector = labels;
    }

    private void run() {
        try {
            for (int tick = 0; !stopped.await(TICK_MILLIS, TimeUnit.MILLISECONDS); tick++) {
                if (!suspended && pending.size() < MAX_PENDING
                        && (tick % TICKS_PER_PROBE == 0 || hurried.getAsBoolean())) {
                    create(tick);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void create(int number) {
        ObjectNode replicaSet = workspace.objects().deployment(number, 1).put("kind", "ReplicaSet");
        nodeSelector.forEach((key, value) -> replicaSet.withObject("/spec/template/spec/nodeSelector").put(key, value));
        pending.put(StoredObjects.deploymentName(number), System.nanoTime());
        if (requests.send(0, workspace.creation(Resources.REPLICA_SETS, replicaSet)).isEmpty()) {
            pending.remove(StoredObjects.deploymentName(number));
        }
    }

    private void changed(ObjectKey key, boolean wasBound, Pod pod) {
        long now = System.nanoTime();
        if (pod.bound && !wasBound) {
            scheduler.write(key.name(), pod.version, now);
        }
        Long createdNanos = pod.ready ? pending.get(pod.replicaSet) : null;
        if (createdNanos != null) {
            latencies.add(now - createdNanos);
            pending.remove(pod.replicaSet);
            Thread.startVirtualThread(() -> requests.send(0,
                    ApiRequest.of("DELETE", workspace.path(Resources.REPLICA_SETS).named(pod.replicaSet).text())));
        }
    }

    /** Waits for the pods that have been requested so far, and ends a phase. */
    List<Figure> take() throws InterruptedException {
        Set<String> due = Set.copyOf(pending.keySet());
        Waiting.until(READY_LIMIT, () -> due.stream().noneMatch(pending::containsKey));
        List<Figure> figures = List.of(latency("new pod ready, p50", 50), latency(SLOWEST, 100),
                Figure.of("new pods that did not become ready",
                        (double) due.stream().filter(pending::containsKey).count(),
                        Figure.Unit.FAILURES));
        due.forEach(pending::remove);
        latencies.reset();
        return figures;
    }

    private Figure latency(String name, double percentile) {
        return latencies.count() == 0
                ? Figure.unknown(name)
                : Figure.of(name, latencies.millis(percentile) / 1e3, Figure.Unit.SECONDS);
    }

    @Override
    public void close() throws InterruptedException {
        stopped.countDown();
        thread.join();
    }
}
