package io.myriad.whatif.rank;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.api.codec.ObjectView;
import io.myriad.control.informer.ObjectKey;
import io.myriad.scheduler.core.Profile;
import io.myriad.whatif.change.Outage;
import io.myriad.whatif.source.Endpoints;
import io.myriad.whatif.source.Remnants;
import io.myriad.whatif.source.Source;
import io.myriad.whatif.source.StandIn;
import io.myriad.whatif.source.Webhook;
import io.myriad.whatif.verdict.Backends;
import io.myriad.whatif.verdict.ControlPlane;
import io.myriad.whatif.verdict.Findings;

/** Estimates the damage of losing a set of nodes, without a running copy. In doubt, a pod counts as not replaced. */
final class Screening {
    private final Source source;
    private final ClusterSnapshot cluster;
    private final SchedulerModel scheduler;
    private final Remnants remnants;
    private final ControlPlane controlPlane;
    private final Map<ObjectKey, List<Workload>> dependents;
    private final Map<String, List<PodInfo>> podsByNode;
    private final Map<Workload, Long> ready;
    private final Map<ObjectKey, List<PodInfo>> endpoints = new HashMap<>();
    /** Each Service under the node of one of its endpoints: it can lose them all only if it loses that. */
    private final Map<String, List<ObjectKey>> servicesByNode = new HashMap<>();

    Screening(Source source, List<Profile> profiles, RandomGenerator random) {
        this.source = source;
        this.cluster = source.snapshot();
        this.scheduler = new SchedulerModel(source, profiles, random);
        this.remnants = new Remnants(source);
        this.controlPlane = new ControlPlane(cluster);
        this.dependents = Backends.dependents(source);
        this.podsByNode = cluster.pods().stream().collect(Collectors.groupingBy(PodInfo::node));
        this.ready = cluster.pods().stream().filter(cluster::isServing)
                .collect(Collectors.groupingBy(cluster::workload, Collectors.counting()));
        Endpoints all = new Endpoints(cluster);
        source.services().forEach((key, service) -> {
            List<PodInfo> pods = all.of(service);
            if (!pods.isEmpty()) {
                endpoints.put(key, pods);
                servicesByNode.computeIfAbsent(pods.getFirst().node(), first -> new ArrayList<>()).add(key);
            }
        });
    }

    /** @param refused the workloads whose new pods the API server refuses */
    Findings.Rank of(String name, Set<String> nodes, Set<Workload> refused) {
        List<PodInfo> pods = nodes.stream().flatMap(node -> podsByNode.getOrDefault(node, List.of()).stream()).toList();
        Outage outage = Outage.of(new ClusterSnapshot(pods, cluster.nodes(), cluster.controllers()), nodes, Set.of(),
                remnants);
        List<ObjectKey> interrupted = nodes.stream()
                .flatMap(node -> servicesByNode.getOrDefault(node, List.of()).stream())
                .filter(key -> endpoints(key).allMatch(pod -> nodes.contains(pod.node()))).toList();
        List<Webhook> deadlocked = source.webhooks().stream().filter(webhook -> {
            ObjectKey service = webhook.service();
            return webhook.failClosed() && !webhook.conditional() && service != null && interrupted.contains(service)
                    && endpoints(service).allMatch(pod -> matches(webhook, pod));
        }).toList();
        List<PodInfo> recreated = Stream.of(Outage.Fate.GONE, Outage.Fate.TERMINATING)
                .flatMap(fate -> outage.pods(fate).stream())
                .filter(pod -> pod.isActive() && isRecreated(pod, pods) && !refused.contains(cluster.workload(pod))
                        && deadlocked.stream().noneMatch(webhook -> matches(webhook, pod)))
                .toList();
        Set<String> replaced = recreated.stream().map(PodInfo::uid).collect(Collectors.toCollection(HashSet::new));
        scheduler.unplaced(outage, recreated).forEach(pod -> replaced.remove(pod.uid()));

        List<PodInfo> displaced = pods.stream()
                .filter(pod -> cluster.isServing(pod) && pod.management() != PodInfo.Management.NODE).toList();
        Map<Workload, Long> lost = displaced.stream().filter(pod -> !replaced.contains(pod.uid()))
                .collect(Collectors.groupingBy(cluster::workload, Collectors.counting()));
        int down = (int) lost.entrySet().stream().filter(entry -> entry.getValue().equals(ready.get(entry.getKey())))
                .count();
        List<ObjectKey> unserved = interrupted.stream()
                .filter(key -> endpoints(key).noneMatch(pod -> replaced.contains(pod.uid()))).toList();
        return new Findings.Rank(name,
                controlPlane.without(nodes).size()
                        + unserved.stream().mapToInt(key -> dependents.getOrDefault(key, List.of()).size()).sum(),
                down, lost.size() - down, unserved.size(), lost.values().stream().mapToLong(Long::longValue).sum(),
                displaced.size(), lost.keySet().stream().sorted().toList(), false);
    }

    private Stream<PodInfo> endpoints(ObjectKey service) {
        return endpoints.getOrDefault(service, List.of()).stream();
    }

    private boolean matches(Webhook webhook, PodInfo pod) {
        return webhook.matchesPod(source.namespaceLabels(pod.key().namespace()), pod.labels());
    }

    /** Whether a controller replaces an evicted pod that no kubelet deletes. */
    private boolean isRecreated(PodInfo pod, List<PodInfo> lost) {
        if (StandIn.isNeeded(pod)) {
            return !new StandIn(source, pod).keepsName();
        }
        if (pod.owner().kind().equals("Job")) {
            ObjectView job = source.view(pod.owner());
            return !job.at("spec").at("podReplacementPolicy").text().equals("Failed")
                    && job.at("status").at("failed").integer()
                            + lost.stream().filter(one -> one.owner().equals(pod.owner()))
                                    .count() <= job.at("spec").at("backoffLimit").integer();
        }
        return pod.management() == PodInfo.Management.BUILTIN && !pod.owner().kind().equals("StatefulSet");
    }
}
