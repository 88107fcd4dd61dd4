package io.myriad.bench.rollout;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.tree.JsonNodes;
import io.myriad.bench.Figure;
import io.myriad.bench.Requests;
import io.myriad.bench.StoredObjects;
import io.myriad.bench.Waiting;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Lists;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerSpec;
import io.myriad.model.storage.StorageClass;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** The shape {@code company}: {@link Team}s in namespaces of their own, and two DaemonSets in that of the workspace. */
public final class Company implements Workloads {
    private static final int DAEMON_SETS = 2;
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(30);
    private static final List<GroupVersionResource> WORKLOADS = List.of(Resources.DEPLOYMENTS, Resources.STATEFUL_SETS,
            Resources.DAEMON_SETS);
    /** The cluster-scoped resources that belong to a namespace's objects, with the field that names the namespace. */
    private static final Map<GroupVersionResource, String> DEPENDENTS = Map.of(Resources.PERSISTENT_VOLUMES,
            "/spec/claimRef/namespace", Resources.IP_ADDRESSES, "/spec/parentRef/namespace");

    private final ApiClient client;
    private final Workspace workspace;
    private final List<Team> teams;
    private final InformerFactory informers;
    private final WorkloadStates states = new WorkloadStates();
    private int updates;
    private int updatedWorkloads;

    public Company(ApiClient client, Workspace workspace, int teams) {
        this.client = client;
        this.workspace = workspace;
        this.teams = IntStream.range(0, teams)
                .mapToObj(number -> new Team(workspace.objects(), workspace.name() + "-team-" + number, number))
                .toList();
        this.informers = new InformerFactory(client, new CompositeMeterRegistry());
    }

    /** Returns the number of pods of this many teams on this many nodes. */
    public static long pods(long teams, long nodes) {
        return teams * Team.PODS + nodes * DAEMON_SETS;
    }

    @Override
    public void prepareNodes() throws InterruptedException {
        if (!teams.isEmpty()) {
            ProductionNodes.prepare(client, teams.size() * Team.WORKLOADS);
        }
    }

    @Override
    public double fill(Duration limit, Progress progress) throws InterruptedException {
        for (GroupVersionResource resource : WORKLOADS) {
            informers.informer(InformerSpec.of(resource, workload -> WorkloadStates.State.of(workload.content()))
                    .select(Selection.labels(Workspace.LABEL + "=" + workspace.name()))).addHandler(states);
        }
        informers.start();
        if (!provisionsVolumes()) {
            Requests.sendAll(Applications.AT_A_TIME, "creating a PersistentVolume",
                    teams.stream().flatMap(team -> team.volumes().stream()).toList(),
                    volume -> client.sendAsync(request(volume)));
        }
        long startNanos = System.nanoTime();
        ExecutorService creators = Executors.newFixedThreadPool(Applications.AT_A_TIME, Thread.ofVirtual().factory());
        try {
            CompletableFuture<Void> failure = new CompletableFuture<>();
            Stream.concat(Stream.<Supplier<List<Team.Creation>>>of(this::daemonSets),
                    teams.stream().map(team -> team::creations))
                    .forEach(objects -> creators.execute(() -> create(objects.get(), failure)));
            while (!Waiting.until(REPORT_INTERVAL, () -> isReady() || failure.isDone())) {
                Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
                progress.line(
                        String.format(Locale.ROOT, "   %,d pods ready after %d s", readyPods(), elapsed.toSeconds()));
                if (elapsed.compareTo(limit) > 0) {
                    throw new UserError(
                            describe() + "; the nodes need room for them, and --timeout raises the time limit");
                }
            }
            if (failure.isDone()) {
                throw new UserError("creating an object failed: " + Figure.reason(failure.exceptionNow()));
            }
        } finally {
            creators.shutdownNow();
        }
        return (System.nanoTime() - startNanos) / 1e9;
    }

    private boolean provisionsVolumes() {
        return Lists.all(client, ApiPath.of(Resources.STORAGE_CLASSES), Selection.ALL,
                storageClass -> StorageClass.of(storageClass.content())).stream().anyMatch(StorageClass::isDefault);
    }

    private List<Team.Creation> daemonSets() {
        List<Team.Creation> creations = new ArrayList<>();
        for (int i = 0; i < DAEMON_SETS; i++) {
            ProductionApplication agent = new ProductionApplication(workspace.objects(),
                    teams.size() * Team.WORKLOADS + i);
            for (GroupVersionResource mounted : List.of(Resources.CONFIG_MAPS, Resources.SECRETS)) {
                creations.add(new Team.Creation(workspace.path(mounted),
                        Objects.requireNonNull(agent.dependencies().get(mounted))));
            }
            creations.add(new Team.Creation(workspace.path(Resources.DAEMON_SETS), agent.daemonSet()));
        }
        return creations;
    }

    private void create(List<Team.Creation> creations, CompletableFuture<Void> failure) {
        try {
            for (Team.Creation creation : creations) {
                client.send(request(creation));
            }
        } catch (RuntimeException e) {
            failure.completeExceptionally(e);
        }
    }

    private static ApiRequest request(Team.Creation creation) {
        return ApiRequest.of("POST", creation.collection().text())
                .withBody(ApiRequest.JSON, JsonWriter.write(creation.object())).withAccept(ApiRequest.PROTOBUF)
                .withTimeoutMillis(Applications.REQUEST_LIMIT.toMillis());
    }

    public int readyPods() {
        return states.readyPods();
    }

    /** Whether all pods of all workloads are ready. */
    public boolean isReady() {
        return states.complete() == workloads();
    }

    /** Says how many workloads are ready. */
    public String describe() {
        return states.complete() + " of " + workloads() + " workloads are ready";
    }

    private int workloads() {
        return teams.size() * Team.WORKLOADS + DAEMON_SETS;
    }

    @Override
    public void keepUpdating() throws InterruptedException {
        if (isUpdated()) {
            update(teams);
        }
    }

    /** Starts a rolling update of all workloads of the first tenth of the teams. */
    public void updateTenth() throws InterruptedException {
        update(teams.subList(0, tenth()));
    }

    private int tenth() {
        return Math.ceilDiv(teams.size(), 10);
    }

    private void update(List<Team> updated) throws InterruptedException {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("spec").set("template", StoredObjects.stamp(++updates));
        updatedWorkloads = updated.size() * Team.WORKLOADS;
        Requests.sendAll(Applications.AT_A_TIME, "updating a workload",
                updated.stream().flatMap(team -> team.workloads().stream()).toList(),
                path -> client.patchAsync(path, PatchType.MERGE, patch));
    }

    @Override
    public boolean isUpdated() { return updates == 0 || states.complete(updates) == updatedWorkloads; }

    /** Deletes the namespaces of the last tenth of the teams. */
    public void deleteTenth() throws InterruptedException {
        Requests.sendAll(Applications.AT_A_TIME, "deleting a namespace",
                deletedNamespaces().stream().map(ApiPath.of(Resources.NAMESPACES)::named).toList(),
                path -> client.deleteAsync(path, DeleteOptions.DEFAULT));
    }

    private Set<String> deletedNamespaces() {
        return teams.reversed().stream().limit(tenth()).map(Team::namespace).collect(Collectors.toSet());
    }

    /** Returns how many of the deleted namespaces still exist. */
    public long remainingNamespaces() {
        return Lists.all(client, ApiPath.of(Resources.NAMESPACES), Selection.METADATA, ApiObject::name).stream()
                .filter(deletedNamespaces()::contains).count();
    }

    /** Returns how many volumes and cluster IPs still belong to the deleted namespaces, other than the load's own. */
    public long leftovers() {
        Set<String> deleted = deletedNamespaces();
        return DEPENDENTS.entrySet().stream()
                .flatMap(dependent -> Lists
                        .all(client, ApiPath.of(dependent.getKey()), Selection.labels("!" + Workspace.LABEL),
                                object -> object.content().at(dependent.getValue()).asString(""))
                        .stream())
                .filter(deleted::contains).count();
    }

    @Override
    public void close() {
        informers.close();
    }
}
