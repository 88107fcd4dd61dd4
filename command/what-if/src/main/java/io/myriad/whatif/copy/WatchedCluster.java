package io.myriad.whatif.copy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import tools.jackson.databind.JsonNode;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.ControllerInfo;
import io.myriad.analysis.FailureEvent;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Views;
import io.myriad.analysis.Workload;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.selector.NodeRequirement;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Lists;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerIndex;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.model.simulation.SimulatedNodes;
import io.myriad.model.taint.Taint;
import io.myriad.model.taint.Toleration;
import io.myriad.whatif.change.BudgetInfo;
import io.myriad.whatif.source.ServiceInfo;

/** The informers on the copy. */
final class WatchedCluster implements AutoCloseable {
    private static final InformerIndex.ByLabels<PodInfo> BY_LABELS = new InformerIndex.ByLabels<>(PodInfo::labels);

    /** The nodes on which a DaemonSet runs. */
    private record Daemon(Workload id, NodeRequirement nodes, List<Toleration> tolerations) {}

    private final ApiClient client;
    private final InformerFactory factory;
    private final Map<GroupVersionResource, Informer<?>> byResource = new HashMap<>();
    private final Informer<PodInfo> pods;
    private final Informer<NodeInfo> nodes;
    private final Informer<BudgetInfo> budgets;
    private final Informer<FailureEvent> events;
    private final Informer<JsonNode> quotas;
    private final List<Informer<ControllerInfo>> controllers;
    private final Map<Workload, Daemon> daemons = new ConcurrentHashMap<>();
    private final AtomicLong changes = new AtomicLong();
    private final Map<String, PodInfo> preempted = new ConcurrentHashMap<>();
    /** The own writes that the informers have yet to show. */
    private final Queue<BooleanSupplier> expected = new ConcurrentLinkedQueue<>();

    WatchedCluster(ApiClient client, List<String> poolLabels) {
        this.client = client;
        factory = new InformerFactory(client, new CompositeMeterRegistry());
        pods = watch(InformerSpec.of(Resources.PODS, PodInfo::of).indexed(BY_LABELS))
                .addHandler(new InformerHandler<>() {
                    @Override
                    public void updated(ObjectKey key, PodInfo before, PodInfo now) {
                        if (now.preempted() && !before.preempted()) {
                            preempted.put(now.uid(), now);
                        }
                    }
                });
        nodes = watch(InformerSpec.of(Resources.NODES, node -> NodeInfo.of(node, poolLabels)));
        budgets = watch(InformerSpec.of(Resources.POD_DISRUPTION_BUDGETS, BudgetInfo::of));
        events = watch(InformerSpec.of(Resources.EVENTS, FailureEvent::of));
        quotas = watch(InformerSpec.of(Resources.RESOURCE_QUOTAS, quota -> quota.tree().path("status")));
        controllers = ControllerInfo.RESOURCES.stream()
                .map(resource -> watch(InformerSpec.of(resource, this::controller)))
                .toList();
        watch(InformerSpec.of(Resources.PERSISTENT_VOLUME_CLAIMS, ApiObject::resourceVersion));
        factory.start();
    }

    private ControllerInfo controller(ApiObject object) {
        ControllerInfo controller = ControllerInfo.of(object);
        if (controller.id().kind().equals("DaemonSet")) {
            ObjectView spec = Views.of(object).at("spec").at("template").at("spec");
            daemons.put(controller.id(),
                    new Daemon(controller.id(), NodeRequirement.of(spec.tree()),
                            Toleration.allOf(spec.at("tolerations"))));
        }
        return controller;
    }

    /** Events are no progress: a controller repeats them for as long as its requests are refused. */
    private <T> Informer<T> watch(InformerSpec<T> spec) {
        Informer<T> informer = factory.informer(spec);
        byResource.put(spec.resource(), informer);
        return spec.resource().equals(Resources.EVENTS)
                ? informer
                : informer.addHandler(InformerHandler.ofKey(key -> changes.incrementAndGet()));
    }

    /** Whether the informers have their initial lists and show all expected writes. */
    boolean isCurrent() {
        if (!factory.allSynced().isDone()) {
            return false;
        }
        expected.removeIf(BooleanSupplier::getAsBoolean);
        return expected.isEmpty();
    }

    /** Expects the object that a write has returned. */
    void expect(GroupVersionResource resource, JsonNode written) {
        Informer<?> informer = byResource.get(resource);
        if (informer != null) {
            Informer.Write write = informer.write(written.path("metadata").path("resourceVersion").asLong(0));
            expected.add(() -> informer.hasSeen(write));
        }
    }

    void expectDeletion(PodInfo pod) {
        expected.add(() -> current(pod).filter(now -> !now.terminating()).isEmpty());
    }

    void expectDeletion(String node) {
        expected.add(() -> nodes.get("", node) == null);
    }

    /** Returns the present state of a pod, unless it is gone. */
    Optional<PodInfo> current(PodInfo pod) {
        return current(pod.key(), pod.uid());
    }

    Optional<PodInfo> current(ObjectKey key, String uid) {
        return Optional.ofNullable(pods.get(key)).filter(pod -> pod.uid().equals(uid));
    }

    /** Returns a number that grows with every relevant change. */
    long changes() {
        return changes.get();
    }

    /** @param stopping the UIDs of pods that count as gone already */
    boolean hasEndpoints(ServiceInfo service, Set<String> stopping) {
        return pods.selectedBy(BY_LABELS, service.key().namespace(), service.selector()).stream().anyMatch(
                pod -> pod.phase() == PodInfo.Phase.READY && !pod.terminating() && !stopping.contains(pod.uid()));
    }

    /** Whether one of these nodes lacks the pod of a DaemonSet. */
    boolean lackDaemons(Set<String> names, ClusterSnapshot cluster) {
        if (names.isEmpty() || daemons.isEmpty()) {
            return false;
        }
        Set<Map.Entry<String, Workload>> running = cluster.pods().stream().filter(pod -> names.contains(pod.node()))
                .map(pod -> Map.entry(pod.node(), pod.owner())).collect(Collectors.toSet());
        return names.stream().map(cluster.nodes()::get).filter(Objects::nonNull)
                .anyMatch(node -> daemons.values().stream()
                        .anyMatch(daemon -> daemon.nodes.matches(node.name(), node.labels())
                                && Toleration.allowsScheduling(daemon.tolerations,
                                        node.taints().stream().filter(taint -> !taint.matches(Taint.UNSCHEDULABLE))
                                                .toList())
                                && !running.contains(Map.entry(node.name(), daemon.id))));
    }

    long simulatedNodes() {
        return nodes.values().stream().filter(node -> SimulatedNodes.isMarked(node.labels(), Map.of())).count();
    }

    Map<ObjectKey, BudgetInfo> budgets() {
        return budgets.values().stream().collect(Collectors.toMap(BudgetInfo::key, budget -> budget));
    }

    Map<ObjectKey, ServiceInfo> services() {
        return Lists.all(client, ApiPath.of(Resources.SERVICES), Selection.ALL, ServiceInfo::of).stream()
                .collect(Collectors.toMap(ServiceInfo::key, service -> service));
    }

    List<ApiPath> quotasIn(Set<String> namespaces) {
        return quotas.keys().stream().filter(key -> namespaces.contains(key.namespace()))
                .map(key -> ApiPath.of(Resources.RESOURCE_QUOTAS).in(key.namespace()).named(key.name())).toList();
    }

    /** Returns the path of a controller of Kubernetes. */
    Optional<ApiPath> path(Workload controller) {
        return controllers.stream()
                .filter(informer -> Optional.ofNullable(informer.get(controller.namespace(), controller.name()))
                        .filter(one -> one.id().equals(controller)).isPresent())
                .map(informer -> ApiPath.of(informer.resource()).in(controller.namespace()).named(controller.name()))
                .findFirst();
    }

    /** Returns the pods that were preempted since the last call. */
    List<PodInfo> takePreempted() {
        List<PodInfo> taken = List.copyOf(preempted.values());
        taken.forEach(pod -> preempted.remove(pod.uid()));
        return taken;
    }

    /** @param operators the controllers that are not objects of the copy */
    ClusterSnapshot snapshot(List<ControllerInfo> operators) {
        return FailureEvent.explain(ClusterSnapshot.of(pods.values(), nodes.values(),
                Stream.concat(controllers.stream().flatMap(informer -> informer.values().stream()), operators.stream())
                        .toList()),
                events.values());
    }

    @Override
    public void close() {
        factory.close();
    }
}
