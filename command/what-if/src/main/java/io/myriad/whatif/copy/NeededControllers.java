package io.myriad.whatif.copy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.importer.copy.Key;
import io.myriad.whatif.change.Plan;
import io.myriad.whatif.source.Source;

/** Chooses the controllers of a copy. One that cannot affect the report would only cost watches and status writes. */
final class NeededControllers {
    private static final List<String> ALWAYS = List.of("replicaset", "replicationcontroller", "statefulset",
            "daemonset",
            "job", "resourcequota", "serviceaccount", "node-lifecycle", "taint-eviction", "device-taint-eviction",
            "persistentvolume-binder", "simulated-volume-provisioner", "persistentvolume-protection",
            "persistentvolumeclaim-protection", "ephemeral-volume", "resourceclaim");

    private NeededControllers() {}

    /** Returns the value of {@code --controllers}. */
    static String of(Plan plan, boolean applies) {
        Source source = plan.source();
        List<String> names = new ArrayList<>(ALWAYS);
        if (applies || hasRollouts(source.snapshot())) {
            names.add("deployment");
        }
        if (!plan.targets().drained().isEmpty() || !plan.waves().isEmpty() || applies || mayPreempt(source)) {
            names.add("disruption");
        }
        if (applies || Stream.of(Key.CLAIM, "ResourceClaim.resource.k8s.io").flatMap(source::objects)
                .anyMatch(claim -> claim.ownerReferences().stream().anyMatch(owner -> owner.kind().equals(Key.POD)))) {
            names.add("garbage-collector");
        }
        return names.stream().map(name -> name + "-controller").collect(Collectors.joining(","));
    }

    /** Whether a Deployment has not handed all its replicas to one ReplicaSet. */
    private static boolean hasRollouts(ClusterSnapshot cluster) {
        Map<Workload, Long> largest = new HashMap<>();
        Map<Workload, Long> total = new HashMap<>();
        cluster.controllers().values().stream().filter(one -> one.id().kind().equals("ReplicaSet")).forEach(one -> {
            largest.merge(one.workload(), one.desired(), Math::max);
            total.merge(one.workload(), one.desired(), Long::sum);
        });
        return cluster.controllers().values().stream().filter(one -> one.id().kind().equals("Deployment"))
                .anyMatch(one -> !one.observed() || one.desired() != largest.getOrDefault(one.id(), 0L)
                        || one.desired() != total.getOrDefault(one.id(), 0L));
    }

    /** The scheduler reads the status of budgets when it chooses victims. */
    private static boolean mayPreempt(Source source) {
        return source.largestPods(pod -> pod.management() != PodInfo.Management.NODE).values().stream()
                .map(pod -> source.view(pod).at("spec").at("priority").integer()).distinct().count() > 1;
    }
}
