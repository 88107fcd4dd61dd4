package io.myriad.whatif.verdict;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.api.codec.ObjectView;
import io.myriad.control.informer.ObjectKey;
import io.myriad.importer.copy.Key;
import io.myriad.whatif.change.Outcome;
import io.myriad.whatif.change.Simulator;
import io.myriad.whatif.source.PodSpecs;
import io.myriad.whatif.source.Source;

/**
 * Finds the workloads whose new pods share a ReadWriteOnce volume with other pods. They can use it only on the node that has
 * the volume attached, which the scheduler does not know, so a copy may succeed by chance.
 */
record SharedVolumes(Outcome outcome, Footprint change) {
    private static final Set<String> SHARED_MODES = Set.of("ReadWriteMany", "ReadOnlyMany");

    Stream<Workload> workloads() {
        if (change.claims().stream().noneMatch(this::isExclusive)) {
            return Stream.empty();
        }
        Source source = outcome.plan().source();
        Map<ObjectKey, Set<Workload>> users = new HashMap<>();
        outcome.before().pods().stream().filter(PodInfo::isActive).forEach(pod -> PodSpecs.claims(source.view(pod))
                .forEach(claim -> users.computeIfAbsent(claim, first -> new HashSet<>())
                        .add(outcome.before().workload(pod))));
        Set<Workload> overlapping = change.applied().stream().filter(Simulator.Applied::surges).map(Footprint::workload)
                .collect(Collectors.toCollection(HashSet::new));
        outcome.after().controllers().values().stream()
                .filter(one -> one.desired() > 1 && !one.id().kind().equals("StatefulSet"))
                .forEach(one -> overlapping.add(one.workload()));
        return change.newPods().entrySet().stream().filter(pod -> !isPinned(pod.getValue().path("spec"))
                && PodSpecs.claims(ObjectView.of(pod.getValue())).stream().filter(this::isExclusive)
                        .anyMatch(claim -> overlapping.contains(pod.getKey()) || users.getOrDefault(claim, Set.of())
                                .stream().anyMatch(user -> !user.equals(pod.getKey()))))
                .map(Map.Entry::getKey);
    }

    /** The import marks the claims of attachable volumes as those of its provisioner. */
    private boolean isExclusive(ObjectKey key) {
        ObjectView claim = outcome.plan().source().view(Key.CLAIM, key.namespace(), key.name());
        return claim.at("metadata").at("annotations").at("volume.kubernetes.io/storage-provisioner").text()
                .equals("simulated.myriad.io")
                && claim.at("spec").at("accessModes").tree().valueStream()
                        .noneMatch(mode -> SHARED_MODES.contains(mode.asString("")));
    }

    private static boolean isPinned(JsonNode spec) {
        return spec.has("nodeName") || spec.path("nodeSelector").has("kubernetes.io/hostname")
                || spec.path("affinity").path("podAffinity").path("requiredDuringSchedulingIgnoredDuringExecution")
                        .findValuesAsString("topologyKey").contains("kubernetes.io/hostname");
    }
}
