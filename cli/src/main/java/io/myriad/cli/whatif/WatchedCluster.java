package io.myriad.cli.whatif;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import io.myriad.analysis.BudgetInfo;
import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.ControllerInfo;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.api.GroupVersionResource;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Extractor;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;

/** The informers on the copy. */
final class WatchedCluster implements AutoCloseable {
    private final InformerFactory factory;
    private final Informer<PodInfo> pods;
    private final Informer<NodeInfo> nodes;
    private final Informer<BudgetInfo> budgets;
    private final List<Informer<ControllerInfo>> controllers;
    private final AtomicLong changes = new AtomicLong();
    private final Map<String, PodInfo> preempted = new ConcurrentHashMap<>();

    WatchedCluster(ApiClient client, List<String> poolLabels) {
        factory = new InformerFactory(client, new CompositeMeterRegistry());
        pods = watch(Resources.PODS, PodInfo::of).addHandler(new InformerHandler<>() {
            @Override
            public void updated(ObjectKey key, PodInfo before, PodInfo now) {
                if (now.preempted() && !before.preempted()) {
                    preempted.put(now.uid(), now);
                }
            }
        });
        nodes = watch(Resources.NODES, node -> NodeInfo.of(node, poolLabels));
        budgets = watch(Resources.POD_DISRUPTION_BUDGETS, BudgetInfo::of);
        controllers = ControllerInfo.RESOURCES.stream().map(resource -> watch(resource, ControllerInfo::of)).toList();
        watch(Resources.PERSISTENT_VOLUME_CLAIMS, ApiObject::resourceVersion);
        factory.start();
    }

    private <T> Informer<T> watch(GroupVersionResource resource, Extractor<T> extractor) {
        return factory.informer(InformerSpec.of(resource, extractor))
                .addHandler(InformerHandler.ofKey(key -> changes.incrementAndGet()));
    }

    boolean isSynced() { return factory.allSynced().isDone(); }

    /** Returns a number that grows with every relevant change. */
    long changes() {
        return changes.get();
    }

    Informer<PodInfo> pods() {
        return pods;
    }

    Informer<BudgetInfo> budgets() {
        return budgets;
    }

    List<Informer<ControllerInfo>> controllers() {
        return controllers;
    }

    /** Returns the pods that were preempted since the last call. */
    List<PodInfo> takePreempted() {
        List<PodInfo> taken = List.copyOf(preempted.values());
        taken.forEach(pod -> preempted.remove(pod.uid()));
        return taken;
    }

    ClusterSnapshot snapshot() {
        return ClusterSnapshot.of(pods.values(), nodes.values(),
                controllers.stream().flatMap(informer -> informer.values().stream()).toList());
    }

    @Override
    public void close() {
        factory.close();
    }
}
