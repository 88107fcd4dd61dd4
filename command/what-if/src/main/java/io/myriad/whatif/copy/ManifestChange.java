package io.myriad.whatif.copy;

import java.io.IOException;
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
import io.myriad.files.FileErrors;
import io.myriad.scheduler.model.PodReader;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Manifest;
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
import io.myriad.whatif.source.StandIn;

/** Applies the manifests of a change to a copy, and compares what works before and after. */
final class ManifestChange {
    /** The kinds that decide whether the pods of their namespace are admitted and start. */
    private static final Set<String> POD_CONDITIONS = Set.of("ResourceQuota", "LimitRange", "ConfigMap", "Secret");
    /** The further kinds whose deletion keeps pods from being created. */
    private static final Set<String> POD_NEEDS = Set.of("ServiceAccount", "PriorityClass", "RuntimeClass");
    private static final List<GroupVersionResource> TEMPLATES = List.of(Resources.DEPLOYMENTS, Resources.STATEFUL_SETS,
            Resources.DAEMON_SETS, Resources.JOBS, Resources.CRON_JOBS, Resources.REPLICATION_CONTROLLERS);

    private final ApiClient client;
    private final Workspace copy;
    private final Change change;
    private final References references;
    private final DryRuns dryRuns;
    private final Ledger ledger;
    private final Set<String> namespaces = new TreeSet<>();
    /** The namespaces in which other pods than before may be admitted; an empty name stands for all. */
    private final Set<String> restricted = new HashSet<>();
    private List<Breakage> before = List.of();

    ManifestChange(Workspace copy, Change change, DryRuns dryRuns) {
        this.client = copy.client();
        this.copy = copy;
        this.change = change;
        this.references = copy.references();
        this.dryRuns = dryRuns;
        this.ledger = new Ledger(client, dryRuns.cluster(), references);
        change.manifests().forEach(manifest -> concern(manifest, false));
        change.removed().forEach(manifest -> concern(manifest, true));
    }

    private void concern(Manifest manifest, boolean removed) {
        String kind = manifest.kind();
        namespaces.add(Originals.namespace(manifest.object()));
        if (kind.equals("Namespace")) {
            restricted.add(manifest.name());
        } else if (POD_CONDITIONS.contains(kind) || kind.contains("AdmissionPolicy")
                || (removed && POD_NEEDS.contains(kind))) {
            restricted.add(kind.contains("AdmissionPolicy") || kind.endsWith("Class")
                    ? ""
                    : Originals.namespace(manifest.object()));
        }
    }

    /**
     * Returns the objects that have changed.
     *
     * @param disturbed whether the copy may have changed since it has last settled
     */
    List<Simulator.Applied> apply(boolean disturbed) throws InterruptedException {
        if (change.equals(Change.NONE)) {
            return List.of();
        }
        before = breakages(disturbed ? copy.settling().settle() : copy.snapshots().get());
        references.begin(change.manifests().stream()
                .flatMap(manifest -> change.originals().of(manifest.object()).stream())
                .flatMap(original -> DataReference.allOf(Originals.namespace(original), original).stream()).toList());
        try {
            change.deployer().deploy(copy, ledger);
        } catch (IOException e) {
            throw new UserError(FileErrors.describe(e), e);
        }
        List<Simulator.Applied> applied = ledger.applied();
        return applied.isEmpty()
                ? applied
                : Stream.concat(applied.stream(),
                        new AutoscalerBounds(client, dryRuns.cluster()).enforce(applied).stream()).toList();
    }

    /** @param settled the state after the manifests have taken effect; null if the copy has not settled */
    Review review(@Nullable ClusterSnapshot settled) throws InterruptedException {
        if (change.equals(Change.NONE)) {
            return Review.NONE;
        }
        List<Breakage> after = settled == null ? List.of() : ofRunningWorkloads(settled);
        List<Breakage> caused = Breakage.added(before, after);
        return new Review(ledger.changes(), caused, Breakage.added(caused, after), references.unchecked(false),
                references.unchecked(true), ledger.cautions(),
                change.manifests().stream().anyMatch(manifest -> Schema.builtin().kind(manifest.type()) == null));
    }

    /** Leaves out the workloads whose pods fail already, since those are reported with their cause. */
    private List<Breakage> ofRunningWorkloads(ClusterSnapshot settled) throws InterruptedException {
        Set<Workload> failing = PendingGroup.of(settled).stream().map(group -> Trials.origin(group.workload()))
                .collect(Collectors.toSet());
        return breakages(settled).stream().filter(one -> !failing.contains(one.object())).toList();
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
