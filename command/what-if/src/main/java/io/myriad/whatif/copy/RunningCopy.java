package io.myriad.whatif.copy;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.ControllerInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.ObjectKey;
import io.myriad.importer.copy.Key;
import io.myriad.local.client.Concurrently;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.Cluster;
import io.myriad.whatif.change.BudgetInfo;
import io.myriad.whatif.change.InitialObjects;
import io.myriad.whatif.change.Outage;
import io.myriad.whatif.change.Plan;
import io.myriad.whatif.change.Settling;
import io.myriad.whatif.change.Simulator;
import io.myriad.whatif.manifest.References;
import io.myriad.whatif.manifest.Review;
import io.myriad.whatif.node.NodeModel;
import io.myriad.whatif.source.ServiceInfo;
import io.myriad.whatif.source.Source;

/** A copy that runs in this process. */
public final class RunningCopy implements Simulator, AutoCloseable {
    private static final Map<String, GroupVersionResource> ATTACHMENTS = Map.of("Pod", Resources.PODS, "CSINode",
            Resources.CSI_NODES, "ResourceSlice", Resources.RESOURCE_SLICES);

    private final Source source;
    private final Predicate<ObjectKey> liftable;
    private final Set<ObjectKey> lifted = new HashSet<>();
    private final LiveObjects objects;
    private final DryRuns dryRuns;
    private final CopyServices services;
    private final PodAdmission admission;
    private final ApiClient client;
    private final WatchedCluster watched;
    private final StandIns standIns;
    private final Disruptions disruptions;
    private final Settling settling;
    private ManifestChange manifests;
    /** The nodes of the last {@link #add}, until they are uncordoned. */
    private Set<String> starting = Set.of();

    /**
     * Starts a copy in the state in which a plan begins.
     *
     * @param deploys whether manifests will be deployed to it
     * @param liftable the budgets that the user expects their operators to lift
     * @param schedulers the scheduler names that the copy serves
     * @param limit how long it may take to settle after each step
     */
    public RunningCopy(Cluster cluster, Plan plan, boolean deploys,
            Predicate<ObjectKey> liftable, List<String> schedulers, Duration limit)
            throws IOException, InterruptedException {
        this.source = plan.source();
        this.liftable = liftable;
        References references = new References(source);
        InstantSource clock = InstantSource.system();
        this.admission = new PodAdmission(source, references, plan.initialOutage(), schedulers);
        this.services = new CopyServices(cluster, admission, NeededControllers.of(plan, deploys));
        services.start(InitialObjects.of(source, plan.initialOutage(), clock.instant()));
        this.client = AdminClients.of(cluster);
        this.watched = new WatchedCluster(client, source.poolLabels());
        this.standIns = new StandIns(source, client, watched);
        this.disruptions = new Disruptions(client, watched, clock);
        this.dryRuns = new DryRuns(client, watched, references);
        this.objects = new LiveObjects(client);
        this.settling = new Settling(new Probe(), Set.copyOf(schedulers), limit);
        this.manifests = new ManifestChange(workspace(source), Change.NONE, dryRuns);
    }

    /**
     * Returns the parts that a deployment needs.
     *
     * @param state the source, with what earlier deployments have added
     */
    public Workspace workspace(Source state) {
        return new Workspace(client, state, objects, dryRuns.references(), settling, this::snapshot);
    }

    /** Sets the change that {@link #apply} deploys. */
    public void stage(Workspace workspace, Change change) {
        manifests = new ManifestChange(workspace, change, dryRuns);
    }

    @Override
    public ClusterSnapshot settle() throws InterruptedException {
        return settling.settle();
    }

    @Override
    public ClusterSnapshot recover(BooleanSupplier condition) throws InterruptedException {
        return settling.recover(condition);
    }

    @Override
    public ClusterSnapshot snapshot() {
        return watched.snapshot(standIns.failures());
    }

    @Override
    public Map<ObjectKey, BudgetInfo> budgets() {
        return watched.budgets();
    }

    @Override
    public Map<ObjectKey, ServiceInfo> services() {
        return watched.services();
    }

    @Override
    public Activity takeActivity() {
        return new Activity(admission.takeNewPods(), admission.takeClaims(), watched.takePreempted(),
                settling.stalled(), Set.copyOf(lifted));
    }

    @Override
    public Map<String, Refusal> evict(Collection<List<PodInfo>> groups) throws InterruptedException {
        return disruptions.evict(groups);
    }

    @Override
    public boolean liftBudget(ObjectKey budget, PodInfo pod) {
        if (!liftable.test(budget) || !BudgetInfo
                .isOfOperator(source.view("PodDisruptionBudget.policy", budget.namespace(), budget.name()))) {
            return false;
        }
        disruptions.delete(pod);
        lifted.add(budget);
        return true;
    }

    @Override
    public void add(List<NodeModel.NewNode> nodes) throws InterruptedException {
        starting = nodes.stream().map(NodeModel.NewNode::name).collect(Collectors.toSet());
        Concurrently.forEach(nodes, node -> {
            watched.expect(Resources.NODES, client.create(ApiPath.of(Resources.NODES), node.node()));
            for (ObjectNode object : node.attachments()) {
                Key key = Key.of(object);
                GroupVersionResource resource = Objects.requireNonNull(ATTACHMENTS.get(key.shortKind()));
                watched.expect(resource, client.create(ApiPath.of(resource).in(key.namespace()), object));
            }
        });
    }

    @Override
    public void cordon(Collection<String> nodes, boolean cordoned) throws InterruptedException {
        starting = Set.of();
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("spec").put("unschedulable", cordoned);
        Concurrently.forEach(nodes, name -> watched.expect(Resources.NODES,
                client.patch(ApiPath.of(Resources.NODES).named(name), PatchType.MERGE, patch)));
    }

    @Override
    public void inflict(Outage outage) throws InterruptedException {
        disruptions.inflict(outage);
        if (!outage.unreachable().isEmpty()) {
            settling.settle();
        }
        disruptions.expire(outage);
    }

    @Override
    public List<Applied> apply(boolean disturbed) throws InterruptedException {
        return manifests.apply(disturbed);
    }

    @Override
    public Review review(@Nullable ClusterSnapshot settled) throws InterruptedException {
        return manifests.review(settled);
    }

    /** Returns the workloads for which admission refuses a pod like their running ones, whatever room there is. */
    public Set<Workload> refusedWorkloads() throws InterruptedException {
        return dryRuns.refusedWorkloads(source);
    }

    @Override
    public void close() {
        watched.close();
        client.close();
        services.close();
    }

    private final class Probe implements Settling.Probe {
        @Override
        public long changes() {
            return watched.changes();
        }

        @Override
        public boolean catchUp() throws InterruptedException {
            if (!watched.isCurrent()) {
                return false;
            }
            admission.follow(service -> watched.hasEndpoints(service, disruptions.stopping()));
            standIns.replace();
            return watched.isCurrent();
        }

        @Override
        public boolean areQueuesEmpty() {
            return services.areIdle(watched.simulatedNodes()) && disruptions.haveGracePeriodsPassed();
        }

        @Override
        public ClusterSnapshot snapshot() {
            return RunningCopy.this.snapshot();
        }

        @Override
        public boolean awaitsDaemons(ClusterSnapshot cluster) {
            return watched.lackDaemons(starting, cluster);
        }

        /** Any change of an object makes its controller sync it. Quotas come first, since they may be stale. */
        @Override
        public void retry(List<ControllerInfo> failed) throws InterruptedException {
            ObjectNode patch = JsonNodes.FACTORY.objectNode();
            patch.putObject("metadata").putObject("annotations").put("myriad.io/retry", Long.toString(nanoTime()));
            Set<String> namespaces = failed.stream().map(one -> one.id().namespace()).collect(Collectors.toSet());
            Concurrently.forEach(watched.quotasIn(namespaces), path -> client.patch(path, PatchType.MERGE, patch));
            Concurrently.forEach(failed.stream().flatMap(one -> watched.path(one.id()).stream()).toList(),
                    path -> client.patch(path, PatchType.MERGE, patch));
            standIns.retry();
        }

        @Override
        public void clearFailures(List<ControllerInfo> failed) throws InterruptedException {
            ObjectNode patch = JsonNodes.FACTORY.objectNode();
            patch.putObject("status").putNull("conditions");
            Concurrently.forEach(
                    failed.stream().map(ControllerInfo::id)
                            .filter(id -> Set.of("ReplicaSet", "ReplicationController").contains(id.kind()))
                            .flatMap(id -> watched.path(id).stream()).toList(),
                    path -> watched.expect(path.resource(), client.patch(path.sub("status"), PatchType.MERGE, patch)));
        }

        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public void pause(Duration duration) throws InterruptedException {
            Thread.sleep(duration);
        }
    }
}
