package io.myriad.whatif.copy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.ControllerInfo;
import io.myriad.analysis.Workload;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.codec.ObjectView;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.ObjectKey;
import io.myriad.model.simulation.Imported;
import io.myriad.scheduler.model.PodReader;
import io.myriad.whatif.change.Outage;
import io.myriad.whatif.manifest.References;
import io.myriad.whatif.source.Endpoints;
import io.myriad.whatif.source.Injections;
import io.myriad.whatif.source.PodSpecs;
import io.myriad.whatif.source.ServiceInfo;
import io.myriad.whatif.source.Source;
import io.myriad.whatif.source.Webhook;

/**
 * Stands in for the source's webhooks in the copy's API server. It makes new pods like the running ones, refuses them
 * while a fail-closed webhook has no backend, and records them. Thread-safe.
 */
final class PodAdmission implements AdmissionPlugin {
    private final Source source;
    private final References references;
    private final Injections injections;
    private final List<String> schedulers;
    private final List<Webhook> gates;
    private final Map<Workload, JsonNode> newPods = new ConcurrentHashMap<>();
    private final Set<ObjectKey> claims = ConcurrentHashMap.newKeySet();
    private volatile Predicate<ServiceInfo> hasEndpoints;

    /** @param schedulers the scheduler names that the copy serves; the first takes the pods of all others */
    PodAdmission(Source source, References references, Outage initial, List<String> schedulers) {
        this.source = source;
        this.references = references;
        this.injections = new Injections(source);
        this.schedulers = schedulers;
        this.gates = source.webhooks().stream().filter(webhook -> webhook.failClosed() && !webhook.conditional())
                .toList();
        Endpoints endpoints = new Endpoints(source.snapshot());
        this.hasEndpoints = service -> endpoints.of(service).stream()
                .anyMatch(
                        pod -> !initial.unreachable().contains(pod.node()) && !initial.removed().contains(pod.node()));
    }

    /** Takes the state of backends from the running copy from now on. */
    void follow(Predicate<ServiceInfo> current) {
        hasEndpoints = current;
    }

    @Override
    public String name() {
        return "WhatIf";
    }

    @Override
    public Set<Operation> operations() {
        return Set.of(Operation.CREATE);
    }

    @Override
    public void admit(Attributes request) {
        ObjectNode pod = request.object();
        if (pod == null || !request.resource().equals(Resources.PODS) || !request.subresource().isEmpty()) {
            return;
        }
        Workload workload = workload(request.namespace(), pod);
        // Nothing applies pods, and without managed fields their updates are not tracked either.
        pod.withObjectProperty("metadata").remove("managedFields");
        injections.applyTo(workload, pod);
        if (!request.dryRun()) {
            newPods.computeIfAbsent(workload, first -> pod.deepCopy());
            claims.addAll(PodSpecs.claims(ObjectView.of(pod)));
            requireBackends(request.namespace(), pod);
            references.relax(request.namespace(), pod);
        }
        if (!schedulers.contains(pod.path("spec").path("schedulerName").asString(""))) {
            pod.withObjectProperty("spec").put("schedulerName", schedulers.getFirst());
        }
    }

    /** A ReplicaSet of a rollout is not in the source, but its name shows its Deployment. */
    private Workload workload(String namespace, JsonNode pod) {
        JsonNode metadata = pod.path("metadata");
        Workload owner = Workload.controlling(ObjectView.of(metadata),
                new Workload("Pod", namespace, metadata.path("name").asString("")));
        ControllerInfo known = source.snapshot().controllers().get(owner);
        if (known != null) {
            return known.workload();
        }
        String suffix = "-" + metadata.path("labels").path("pod-template-hash").asString("");
        return owner.kind().equals("ReplicaSet") && owner.name().endsWith(suffix)
                && !metadata.path("annotations").has(Imported.MISSING_OWNER)
                        ? new Workload("Deployment", namespace,
                                owner.name().substring(0, owner.name().length() - suffix.length()))
                        : owner;
    }

    private void requireBackends(String namespace, ObjectNode pod) {
        for (Webhook webhook : gates) {
            ServiceInfo service = webhook.service() == null ? null : source.services().get(webhook.service());
            if (service != null && !service.selector().isNothing()
                    && webhook.matchesPod(source.namespaceLabels(namespace),
                            PodReader.strings(pod.path("metadata").path("labels")))
                    && !hasEndpoints.test(service)) {
                throw new StatusException(Status.internal("failed calling webhook \"" + webhook.name()
                        + "\": no endpoints available for service \"" + service.key().name() + "\""));
            }
        }
    }

    /** Returns a pod of each workload that has tried to create one since the last call. */
    Map<Workload, JsonNode> takeNewPods() {
        Map<Workload, JsonNode> taken = Map.copyOf(newPods);
        newPods.keySet().removeAll(taken.keySet());
        return taken;
    }

    /** Returns the claims of the pods that were created since the last call. */
    Set<ObjectKey> takeClaims() {
        Set<ObjectKey> taken = Set.copyOf(claims);
        claims.removeAll(taken);
        return taken;
    }
}
