package io.myriad.bench.local;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.bench.Figure;
import io.myriad.bench.LoadGenerator;
import io.myriad.bench.LoadOption;
import io.myriad.bench.ServerUsage;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Waiting;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.client.TransportException;
import io.myriad.control.client.Watch;
import io.myriad.control.client.WatchListener;
import io.myriad.control.client.WatchOptions;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/**
 * Restarts the leading scheduler, and then the leading controller, gracefully. Meanwhile it creates ReplicaSets of one
 * pod at a constant rate, and measures for how long no pod is bound or created.
 */
public final class HandoverLoad implements LoadGenerator {
    private static final String FLAGS = "--controllers 2 --schedulers 2";
    private static final String ROLE_LABEL = "handover";
    private static final long INTERVAL_MILLIS = 100;
    /** The number of writes that show that the old leader keeps up with the load. */
    private static final int WRITES_BEFORE = 20;
    /** The time limit for those writes, and for the first one of the new leader. */
    private static final Duration WRITE_LIMIT = Duration.ofMinutes(1);
    private static final ApiPath LEASES = ApiPath.of(Resources.LEASES).in("kube-system");

    /** A service with a leader. The scheduler is first, because its old leader is ready again sooner. */
    private enum Role {
        SCHEDULER(ServiceKind.SCHEDULER, "kube-scheduler"),
        CONTROLLER(ServiceKind.CONTROLLER, "kube-controller-manager");

        private final ServiceKind kind;
        private final String lease;

        Role(ServiceKind kind, String lease) {
            this.kind = kind;
            this.lease = lease;
        }

        boolean hasWritten(ApiObject pod) {
            return this == CONTROLLER || !pod.content().path("spec").path("nodeName").asString("").isEmpty();
        }
    }

    private final AtomicInteger replicaSets = new AtomicInteger();

    @Override
    public List<Figure> run(Target target, Settings settings, Progress.Step step)
            throws IOException, InterruptedException {
        LocalCluster local = LocalCluster.requireSeparate(settings, target.server(), FLAGS);
        if (local.cluster().size().controllers() < 2 || local.cluster().size().schedulers() < 2) {
            throw new UserError("a handover needs standbys: myriad create cluster " + FLAGS);
        }
        Duration limit = Duration.ofMillis(settings.get(LoadOption.TIMEOUT));
        List<Figure> figures = new ArrayList<>();
        try (Workspace workspace = target.workspace()) {
            for (Role role : Role.values()) {
                step.detail(role.kind.key());
                try {
                    // A replica that is starting would compete for the processors, and could not take over.
                    local.awaitReady(ServiceKind.SCHEDULER, limit);
                    local.awaitReady(ServiceKind.CONTROLLER, limit);
                    figures.addAll(handOver(local, target.client(), workspace, role));
                } catch (UserError | StatusException | TransportException | IOException e) {
                    figures.add(Figure.failure(role.kind.key(), e));
                }
            }
        }
        return figures;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // If the load fails, so does the wait for its pods.
    private List<Figure> handOver(LocalCluster local, ApiClient client, Workspace workspace, Role role)
            throws IOException, InterruptedException {
        Component leader = leader(local, role);
        HandoverJournal journal = new HandoverJournal(holder(client.get(LEASES.named(role.lease))));
        Watch leases = watch(client, LEASES, Selection.ALL, lease -> {
            if (lease.name().equals(role.lease)) {
                journal.lease(Long.parseLong(lease.resourceVersion()), holder(lease.content()));
            }
        });
        // Later changes to the pods of an earlier handover are no writes of this leader.
        String selector = ROLE_LABEL + "=" + role.kind.key();
        Watch pods = watch(client, workspace.path(Resources.PODS), Selection.labels(selector), pod -> {
            if (role.hasWritten(pod)) {
                journal.write(pod.name(), Long.parseLong(pod.resourceVersion()), System.nanoTime());
            }
        });
        try (leases; pods; ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor()) {
            load.scheduleAtFixedRate(
                    () -> workspace.create(client, Resources.REPLICA_SETS, replicaSet(workspace, role)), 0,
                    INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
            if (!Waiting.until(WRITE_LIMIT, () -> journal.writes() >= WRITES_BEFORE)) {
                throw new UserError("the leader does not create or bind pods; the nodes may have no room");
            }
            long signalNanos = System.nanoTime();
            local.restart(leader);
            if (!Waiting.until(WRITE_LIMIT, () -> journal.gapNanos().isPresent())) {
                throw new UserError("no standby has taken over");
            }
            String name = role.kind.key();
            return List.of(
                    Figure.of(name + ", old leader's last write to new leader's first",
                            journal.gapNanos().orElseThrow() / 1e9, Figure.Unit.SECONDS),
                    Figure.of(name + ", SIGTERM to new leader's first write",
                            (journal.firstOfNewLeaderNanos().orElseThrow() - signalNanos) / 1e9, Figure.Unit.SECONDS));
        }
    }

    private ObjectNode replicaSet(Workspace workspace, Role role) {
        ObjectNode replicaSet = workspace.objects().deployment(replicaSets.getAndIncrement(), 1)
                .put("kind", "ReplicaSet");
        replicaSet.withObject("/spec/template/metadata/labels").put(ROLE_LABEL, role.kind.key());
        return replicaSet;
    }

    private static Component leader(LocalCluster local, Role role) throws IOException {
        for (Component replica : local.cluster().components(role.kind).toList()) {
            if (ServerUsage.sum(local.metrics(replica), "leader_election_master_status") > 0) {
                return replica;
            }
        }
        throw new UserError("no replica is the leader");
    }

    private static String holder(JsonNode lease) {
        return lease.path("spec").path("holderIdentity").asString("");
    }

    /** Watches the changes from now on. If the watch ends, the wait for what it would have reported fails. */
    private static Watch watch(ApiClient client, ApiPath path, Selection selection, Consumer<ApiObject> handler) {
        String now = client.list(path, selection, 1, "").resourceVersion();
        return client.watch(path, selection, new WatchOptions(now, false, 0), new WatchListener() {
            @Override
            public void event(EventType type, ApiObject object) {
                if (type == EventType.ADDED || type == EventType.MODIFIED) {
                    handler.accept(object);
                }
            }

            @Override
            public void closed(@Nullable Throwable why) {}
        });
    }
}
