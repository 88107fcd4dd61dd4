package io.myriad.whatif.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.api.schema.Schema;
import io.myriad.scheduler.model.PodReader;
import io.myriad.whatif.change.Simulator;
import io.myriad.whatif.source.Injections;
import io.myriad.whatif.source.Source;
import io.myriad.whatif.source.StandIn;
import io.myriad.whatif.source.Webhook;

/** Finds the controllers, webhooks and programs that would react to a change, but do not run in the copy. */
final class UnsimulatedBehavior {
    private final Source source;
    private final Footprint change;
    private final List<Doubt> doubts = new ArrayList<>();

    private UnsimulatedBehavior(Source source, Footprint change) {
        this.source = source;
        this.change = change;
    }

    /** @param schedulers the scheduler names that the copy serves */
    static List<Doubt> of(Source source, Footprint change, Set<String> schedulers) {
        UnsimulatedBehavior behavior = new UnsimulatedBehavior(source, change);
        behavior.ofNewPods(schedulers);
        behavior.ofAppliedObjects();
        behavior.ofWebhooks();
        behavior.ofFailingPods();
        behavior.ofControlPlane();
        return behavior.doubts;
    }

    private void ofNewPods(Set<String> schedulers) {
        List<Workload> foreign = withSpec(spec -> !schedulers.contains(spec.path("schedulerName").asString("")));
        add(Unknown.Kind.CONTROLLERS, "the copy's scheduler has placed pods that name another one", foreign.stream());
        List<Workload> gated = withSpec(spec -> !spec.path("schedulingGates").isEmpty());
        Remark.about("no controller removes the scheduling gates of new pods", gated.stream())
                .ifPresent(message -> doubts.add(new Doubt(Unknown.Kind.CONTROLLERS, message, gated::contains)));
        add(Unknown.Kind.CONTROLLERS, "the operators of these pods may not run them again",
                change.displaced().stream().filter(StandIn::isNeeded).filter(pod -> source.view(pod).isPresent()
                        && !source.view(pod).at("spec").at("restartPolicy").text().equals("Always"))
                        .map(PodInfo::owner));
    }

    private List<Workload> withSpec(Predicate<JsonNode> spec) {
        return change.newPods().entrySet().stream().filter(pod -> spec.test(pod.getValue().path("spec")))
                .map(Map.Entry::getKey).toList();
    }

    private void ofAppliedObjects() {
        Map<Boolean, List<String>> byBuiltin = change.applied().stream().filter(Simulator.Applied::unsimulated)
                .collect(Collectors.partitioningBy(object -> Schema.builtin().resource(object.resource()) != null,
                        Collectors.mapping(Simulator.Applied::place, Collectors.toList())));
        add(Unknown.Kind.WEBHOOKS, "the copy never calls the servers that these objects register",
                byBuiltin.getOrDefault(true, List.of()).stream());
        add(Unknown.Kind.CONTROLLERS, "the controllers of these applied objects do not run in the copy",
                byBuiltin.getOrDefault(false, List.of()).stream());
    }

    private void ofWebhooks() {
        Set<Workload> rolledOut = change.rolledOut();
        Injections injections = rolledOut.isEmpty() ? null : new Injections(source);
        add(Unknown.Kind.WEBHOOKS, "these webhooks may change or refuse the applied objects or their pods",
                source.webhooks().stream().filter(webhook -> change.applied().stream()
                        .anyMatch(object -> isCalled(source, webhook, object))
                        || (injections != null && matchedWorkloads(source, change, webhook).filter(rolledOut::contains)
                                .anyMatch(workload -> !webhook.mutating() || !injections.isKnown(workload))))
                        .map(Webhook::name));
        ClusterSnapshot cluster = source.snapshot();
        add(Unknown.Kind.WEBHOOKS, "these fail-closed webhooks lose all their endpoints, and their match conditions,"
                + " which were not evaluated, may keep pods from being replaced",
                source.webhooks().stream().filter(webhook -> webhook.failClosed() && webhook.conditional())
                        .filter(webhook -> Optional.ofNullable(webhook.service()).map(source.services()::get)
                                .filter(service -> change.displaced().stream().anyMatch(pod -> service.selects(pod)
                                        && change.interrupted().contains(cluster.workload(pod))))
                                .isPresent())
                        .filter(webhook -> matchedWorkloads(source, change, webhook).findAny().isPresent())
                        .map(Webhook::name));
    }

    static boolean isCalled(Source source, Webhook webhook, Simulator.Applied object) {
        String namespace = object.key().namespace();
        return webhook.matches(object.created(), object.resource(),
                namespace.isEmpty() ? null : source.namespaceLabels(namespace), object.labels());
    }

    /** Returns the workloads for whose new pods a webhook is called. */
    static Stream<Workload> matchedWorkloads(Source source, Footprint change, Webhook webhook) {
        return change.newPods().entrySet().stream()
                .filter(pod -> webhook.matchesPod(source.namespaceLabels(pod.getKey().namespace()),
                        PodReader.strings(pod.getValue().path("metadata").path("labels"))))
                .map(Map.Entry::getKey);
    }

    /** New pods always become ready in the copy. Pods of the same template show that they may not. */
    private void ofFailingPods() {
        ClusterSnapshot cluster = source.snapshot();
        Set<Workload> failing = cluster.pods().stream().filter(pod -> Impact.isFailing(cluster, pod))
                .map(PodInfo::owner).collect(Collectors.toSet());
        add(Unknown.Kind.UNHEALTHY, "ready pods are replaced, and new ones may fail as others of these workloads do",
                change.displaced().stream().filter(pod -> cluster.isServing(pod) && failing.contains(pod.owner()))
                        .map(cluster::workload));
    }

    private void ofControlPlane() {
        ControlPlane controlPlane = new ControlPlane(source.snapshot());
        if (change.outages().stream().anyMatch(controlPlane::mayLoseQuorum)) {
            doubts.add(new Doubt(Unknown.Kind.CONTROLLERS, "half or more of the control plane's nodes go down, and no"
                    + " object shows where etcd runs; if it runs on them, it loses its quorum"));
        }
    }

    private void add(Unknown.Kind kind, String text, Stream<?> things) {
        Remark.about(text, things).ifPresent(message -> doubts.add(new Doubt(kind, message)));
    }
}
