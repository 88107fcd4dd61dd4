package io.myriad.whatif.copy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.schema.Schema;
import io.myriad.api.value.Names;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Lists;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.scheduler.model.PodReader;
import io.myriad.whatif.change.Settling;
import io.myriad.whatif.change.Simulator;
import io.myriad.whatif.manifest.Breakage;
import io.myriad.whatif.manifest.DataReference;
import io.myriad.whatif.manifest.Originals;
import io.myriad.whatif.manifest.References;
import io.myriad.whatif.manifest.Review;
import io.myriad.whatif.manifest.Routes;
import io.myriad.whatif.manifest.Trials;
import io.myriad.whatif.source.Endpoints;
import io.myriad.whatif.source.PodSpecs;
import io.myriad.whatif.source.Source;
import io.myriad.whatif.source.StandIn;

/** Applies the manifests of a change to a copy, and compares what works before and after. */
final class ManifestChange {
    /** The kinds that decide whether the pods of their namespace are admitted and start. */
    private static final Set<String> POD_CONDITIONS = Set.of("ResourceQuota", "LimitRange", "ConfigMap", "Secret");
    private static final List<GroupVersionResource> TEMPLATES = List.of(Resources.DEPLOYMENTS, Resources.STATEFUL_SETS,
            Resources.DAEMON_SETS, Resources.JOBS, Resources.CRON_JOBS, Resources.REPLICATION_CONTROLLERS);

    private final ApiClient client;
    private final Manifests manifests;
    private final Originals originals;
    private final References references;
    private final DryRuns dryRuns;
    private final Applier applier;
    private final Set<String> namespaces = new TreeSet<>();
    /** The namespaces in which other pods than before may be admitted; an empty name stands for all. */
    private final Set<String> restricted = new HashSet<>();
    private List<Breakage> before = List.of();

    ManifestChange(ApiClient client, Manifests manifests, Originals originals, DryRuns dryRuns, Source source) {
        this.client = client;
        this.manifests = manifests;
        this.originals = originals;
        this.references = dryRuns.references();
        this.dryRuns = dryRuns;
        this.applier = new Applier(client, source, originals, references, dryRuns.cluster());
        for (Manifests.Manifest manifest : manifests.all()) {
            String kind = manifest.kind().kind();
            namespaces.add(Originals.namespace(manifest.object()));
            if (POD_CONDITIONS.contains(kind)) {
                restricted.add(Originals.namespace(manifest.object()));
            } else if (kind.equals("Namespace") || kind.contains("AdmissionPolicy")) {
                restricted.add(kind.equals("Namespace") ? manifest.name() : "");
            }
        }
    }

    /** Returns the objects that have changed. */
    List<Simulator.Applied> apply(Settling settling) throws InterruptedException {
        if (manifests.all().isEmpty()) {
            return List.of();
        }
        before = breakages(settling.settle());
        references.begin(manifests.all().stream().flatMap(manifest -> originals.of(manifest.object()).stream())
                .flatMap(original -> DataReference.allOf(Originals.namespace(original), original).stream()).toList());
        return applier.apply(manifests, settling);
    }

    /** @param settled the state after the manifests have taken effect; null if the copy has not settled */
    Review review(@Nullable ClusterSnapshot settled) throws InterruptedException {
        if (manifests.all().isEmpty()) {
            return Review.NONE;
        }
        return new Review(applier.changes(), settled == null ? List.of() : caused(settled), references.unchecked(false),
                references.unchecked(true), applier.cautions(),
                manifests.all().stream().anyMatch(manifest -> Schema.builtin().kind(manifest.kind()) == null));
    }

    /** Leaves out the workloads whose pods fail already, since those are reported with their cause. */
    private List<Breakage> caused(ClusterSnapshot settled) throws InterruptedException {
        Set<Workload> failing = PendingGroup.of(settled).stream().map(group -> Trials.origin(group.workload()))
                .collect(Collectors.toSet());
        return Breakage.added(before, breakages(settled)).stream().filter(one -> !failing.contains(one.object()))
                .toList();
    }

    private List<Breakage> breakages(ClusterSnapshot state) throws InterruptedException {
        List<Breakage> found = new ArrayList<>(restricted.isEmpty()
                ? List.of()
                : dryRuns.notReplaceable(state,
                        namespace -> restricted.contains("") || restricted.contains(namespace)));
        Endpoints endpoints = new Endpoints(state);
        for (String namespace : namespaces) {
            if (Names.dns1123Label(namespace).isEmpty()) {
                found.addAll(
                        new Routes(list(Resources.SERVICES, namespace), list(Resources.INGRESSES, namespace), endpoints,
                                SingletonSupplier.of(() -> labels(state, namespace)), specs()).breakages());
            }
        }
        return found;
    }

    private List<ObjectNode> list(GroupVersionResource resource, String namespace) {
        return Lists.all(client, ApiPath.of(resource).in(namespace), Selection.ALL, ApiObject::copy);
    }

    private List<Map<String, String>> labels(ClusterSnapshot state, String namespace) {
        return Stream.concat(
                state.pods().stream().filter(pod -> pod.isActive() && pod.key().namespace().equals(namespace))
                        .map(PodInfo::labels),
                TEMPLATES.stream().flatMap(resource -> list(resource, namespace).stream())
                        .map(workload -> PodReader.strings(PodSpecs.pod(workload).path("metadata").path("labels"))))
                .toList();
    }

    /** Reads one pod of each revision of a workload. */
    private Function<PodInfo, JsonNode> specs() {
        Map<Object, JsonNode> byRevision = new HashMap<>();
        return pod -> byRevision.computeIfAbsent(
                List.of(StandIn.isNeeded(pod) ? pod.key() : pod.owner(),
                        pod.labels().getOrDefault("controller-revision-hash", "")),
                first -> client.get(ApiPath.of(Resources.PODS).in(pod.key().namespace()).named(pod.key().name()))
                        .path("spec"));
    }
}
