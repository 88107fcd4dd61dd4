package io.myriad.whatif.rank;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.importer.copy.Key;
import io.myriad.model.storage.PersistentVolume;
import io.myriad.model.storage.PersistentVolumeClaim;
import io.myriad.model.storage.StorageClass;
import io.myriad.model.taint.Taint;
import io.myriad.scheduler.core.ClusterState;
import io.myriad.scheduler.core.Decision;
import io.myriad.scheduler.core.Extenders;
import io.myriad.scheduler.core.Profile;
import io.myriad.scheduler.core.SchedulingAlgorithm;
import io.myriad.scheduler.model.CsiDriver;
import io.myriad.scheduler.model.CsiNode;
import io.myriad.scheduler.model.NodeReader;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.model.PodReader;
import io.myriad.scheduler.model.StorageCapacity;
import io.myriad.whatif.change.InitialObjects;
import io.myriad.whatif.change.Outage;
import io.myriad.whatif.node.NodeModels;
import io.myriad.whatif.source.Source;

/** The source in the scheduler's core. It neither preempts nor allocates devices, so such pods find no node. */
final class SchedulerModel {
    private final Source source;
    private final ClusterState state = new ClusterState();
    private final Map<String, SchedulingAlgorithm> algorithms = new LinkedHashMap<>();
    private final Map<String, Pod> podsByUid = new HashMap<>();
    private final Map<String, ObjectNode> nodes = new HashMap<>();

    SchedulerModel(Source source, List<Profile> profiles, RandomGenerator random) {
        this.source = source;
        profiles.forEach(profile -> algorithms.put(profile.schedulerName(),
                new SchedulingAlgorithm(state, profile, Extenders.NONE, random)));
        source.objects(Key.NODE).forEach(node -> nodes.put(node.name(), node.content()));
        Set<String> unusable = new HashSet<>(InitialObjects.nodesUnderPressure(source));
        source.snapshot().nodes().values().stream().filter(node -> !node.ready()).map(NodeInfo::name)
                .forEach(unusable::add);
        unusable.forEach(name -> nodes.put(name, tainted(name)));
        nodes.values().forEach(node -> state.setNode(NodeReader.read(node)));
        source.objects("Namespace").forEach(namespace -> state.setNamespace(namespace.name(), namespace.labels()));
        source.objects(Key.CLAIM).forEach(
                claim -> state.volumes().setClaim(claim.namespace(), claim.name(),
                        PersistentVolumeClaim.of(claim.tree())));
        source.objects(Key.VOLUME)
                .forEach(one -> state.volumes().setVolume(one.name(), PersistentVolume.of(one.tree())));
        source.objects(Key.STORAGE_CLASS)
                .forEach(one -> state.volumes().setClass(one.name(), StorageClass.of(one.tree())));
        source.objects("CSIDriver.storage.k8s.io")
                .forEach(one -> state.volumes().setDriver(one.name(), CsiDriver.read(one.tree())));
        source.objects(NodeModels.CSI_NODE)
                .forEach(one -> state.volumes().setDriversOf(one.name(), CsiNode.read(one.tree())));
        source.objects("CSIStorageCapacity.storage.k8s.io")
                .forEach(one -> state.volumes().setCapacity(one.namespace(), one.name(),
                        StorageCapacity.read(one.tree())));
        PodReader reader = new PodReader();
        source.objects(Key.POD).map(object -> reader.read(object.bytes()))
                .filter(pod -> pod != null && !pod.node().isEmpty())
                .forEach(pod -> {
                    podsByUid.put(pod.uid(), pod);
                    state.addPod(pod);
                });
    }

    private ObjectNode tainted(String name) {
        ObjectNode node = Objects.requireNonNull(nodes.get(name)).deepCopy();
        node.withObjectProperty("spec").withArrayProperty("taints").addObject().put("key", Outage.UNREACHABLE.key())
                .put("effect", Taint.Effect.NO_SCHEDULE.text());
        return node;
    }

    /** Returns the pods whose replacements find no working node after an outage. The model is unchanged afterwards. */
    List<PodInfo> unplaced(Outage outage, List<PodInfo> replaced) {
        Deque<Runnable> undo = new ArrayDeque<>();
        for (String name : outage.unreachable()) {
            state.setNode(NodeReader.read(tainted(name)));
            undo.push(() -> state.setNode(NodeReader.read(Objects.requireNonNull(nodes.get(name)))));
        }
        outage.fates().forEach((fate, pods) -> pods.stream().filter(pod -> fate != Outage.Fate.STRANDED).map(this::pod)
                .forEach(pod -> {
                    state.removePod(pod);
                    undo.push(() -> state.addPod(pod));
                    if (fate == Outage.Fate.TERMINATING) {
                        add(new Pod(pod.uid(), pod.name(), pod.template(), pod.priority(), pod.node(), true, false,
                                pod.startMillis(), null), undo);
                    }
                }));
        List<PodInfo> unplaced = new ArrayList<>();
        for (PodInfo old : replaced.stream().sorted(Comparator.comparingInt(one -> -pod(one).priority())).toList()) {
            Pod pod = pod(old);
            Pod replacement = new Pod("new-" + pod.uid(), pod.name(), pod.template(), pod.priority(), "", false, false,
                    0,
                    null);
            SchedulingAlgorithm algorithm = algorithms.getOrDefault(
                    source.view(old).at("spec").at("schedulerName").text(),
                    algorithms.values().iterator().next());
            if (algorithm.decide(replacement, 0) instanceof Decision.Scheduled scheduled
                    && !outage.unreachable().contains(scheduled.node())) {
                add(replacement.on(scheduled.node()), undo);
            } else {
                unplaced.add(old);
            }
        }
        undo.forEach(Runnable::run);
        return unplaced;
    }

    private Pod pod(PodInfo pod) {
        return Objects.requireNonNull(podsByUid.get(pod.uid()));
    }

    private void add(Pod pod, Deque<Runnable> undo) {
        state.addPod(pod);
        undo.push(() -> state.removePod(pod));
    }
}
