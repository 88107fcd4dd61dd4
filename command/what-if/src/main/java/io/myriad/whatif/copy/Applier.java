package io.myriad.whatif.copy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.Workload;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.schema.Schema;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.Resources;
import io.myriad.importer.copy.Hooks;
import io.myriad.importer.copy.Key;
import io.myriad.importer.copy.RemoteServers;
import io.myriad.scheduler.model.PodReader;
import io.myriad.terminal.UserError;
import io.myriad.whatif.change.Settling;
import io.myriad.whatif.change.Simulator;
import io.myriad.whatif.manifest.Cautions;
import io.myriad.whatif.manifest.ObjectChange;
import io.myriad.whatif.manifest.Originals;
import io.myriad.whatif.manifest.References;
import io.myriad.whatif.manifest.Refusals;
import io.myriad.whatif.manifest.Revision;
import io.myriad.whatif.manifest.Trials;
import io.myriad.whatif.source.Source;

/** Applies manifests as {@code kubectl apply} does, and continues after those that the API server refuses. */
final class Applier {
    /** Other objects depend on these kinds, so they are applied first. */
    private static final List<String> FIRST = List.of("Namespace", "CustomResourceDefinition", "PriorityClass",
            "RuntimeClass", "PodDisruptionBudget", "ResourceQuota", "LimitRange", "ServiceAccount", "StorageClass",
            "ConfigMap", "Secret");
    /** A manifest replaces a placeholder of these kinds, since its invented content would stay or be immutable. */
    private static final Set<String> REPLACED = Set.of("ConfigMap", "Secret", "PriorityClass", "RuntimeClass",
            "StorageClass");
    /** Controllers write the status of an object meanwhile. */
    private static final int CONFLICTS_MAX = 10;

    private final ApiClient client;
    private final Source source;
    private final Originals originals;
    private final References references;
    private final WatchedCluster cluster;
    private final List<Simulator.Applied> applied = new ArrayList<>();
    private final List<ObjectChange> changes = new ArrayList<>();
    private final Map<String, List<Workload>> cautions = new TreeMap<>();

    Applier(ApiClient client, Source source, Originals originals, References references, WatchedCluster cluster) {
        this.client = client;
        this.source = source;
        this.originals = originals;
        this.references = references;
        this.cluster = cluster;
    }

    /** Returns the objects that have changed. */
    List<Simulator.Applied> apply(Manifests manifests, Settling settling) throws InterruptedException {
        for (boolean first : new boolean[]{true, false}) {
            Discovery discovery = new Discovery(client, System::nanoTime);
            manifests.all().stream().filter(one -> FIRST.contains(one.kind().kind()) == first)
                    .sorted(Comparator.comparingInt(one -> FIRST.indexOf(one.kind().kind())))
                    .forEach(manifest -> changes.add(new Write(manifest, discovery.find(manifest.kind())).run()));
            if (first && !applied.isEmpty()) {
                settling.settle();
            }
        }
        if (!applied.isEmpty()) {
            applied.addAll(new AutoscalerBounds(client, cluster).enforce(applied));
        }
        return List.copyOf(applied);
    }

    List<ObjectChange> changes() {
        return changes.stream().sorted(Comparator.comparing(ObjectChange::result)).toList();
    }

    /** Returns the applied objects by the warning that concerns them. */
    Map<String, List<Workload>> cautions() {
        return cautions;
    }

    /** The application of one manifest. */
    private final class Write {
        private final Manifests.Manifest manifest;
        private final Discovery.@Nullable ApiResource resource;
        private final Key key;
        private List<String> differences = List.of();
        private List<String> possiblyRemoved = List.of();

        Write(Manifests.Manifest manifest, Discovery.@Nullable ApiResource resource) {
            this.manifest = manifest;
            this.resource = resource;
            this.key = new Key(Key.kindName(manifest.kind()),
                    resource == null || resource.namespaced() ? Originals.namespace(manifest.object()) : "",
                    manifest.name());
        }

        ObjectChange run() {
            try {
                Revision revision = originals.revision(manifest.object());
                if (Hooks.isSkipped(manifest.object())) {
                    return result(ObjectChange.Result.SKIPPED, "");
                }
                if (revision.isUnchanged()) {
                    return result(ObjectChange.Result.UNCHANGED, "");
                }
                return resource == null
                        ? withoutResource()
                        : to(ApiPath.of(resource.name()).in(key.namespace()), revision);
            } catch (StatusException e) {
                if (!Refusals.isRefusal(e.status())) {
                    throw new UserError(manifest + ": " + e.getMessage(), e);
                }
                boolean namespaceUnknown = e.status().message().startsWith("namespaces \"")
                        && !source.hasAll("Namespace");
                return result(namespaceUnknown ? ObjectChange.Result.NOT_APPLIED : ObjectChange.Result.REFUSED,
                        Refusals.explain(e.status(), differences));
            }
        }

        private ObjectChange result(ObjectChange.Result result, String cause) {
            return new ObjectChange(workload(), manifest.place(), result, cause, possiblyRemoved);
        }

        private Workload workload() {
            return new Workload(key.shortKind(), key.namespace(), key.name());
        }

        private ObjectChange withoutResource() {
            String group = manifest.kind().group();
            boolean certain = !group.contains(".")
                    || Schema.builtin().groups().stream().anyMatch(one -> one.name().equals(group))
                    || (source.hasAll(Key.DEFINITION)
                            && source.apiServices().keySet().stream().noneMatch(name -> name.endsWith("." + group)));
            return certain
                    ? result(ObjectChange.Result.REFUSED,
                            "the cluster has no such kind in " + manifest.kind().apiVersion())
                    : result(ObjectChange.Result.NOT_APPLIED,
                            "no definition of " + manifest.kind().apiVersion() + " was read");
        }

        private ObjectChange to(ApiPath collection, Revision revision) {
            if (RemoteServers.isRegistration(manifest.object())) {
                return register(collection, revision);
            }
            if (source.isAssumed(key) && (key.kind().equals(Key.CLAIM) || key.kind().equals(Key.VOLUME))) {
                return result(ObjectChange.Result.NOT_APPLIED, "it is in use, but was not read");
            }
            boolean anew = Hooks.isProgram(manifest.object())
                    || (source.isAssumed(key) && REPLACED.contains(key.shortKind()));
            if (anew && find(collection) != null) {
                client.delete(collection.named(key.name()),
                        DeleteOptions.DEFAULT.withGracePeriodSeconds(0).withPropagation("Background"));
            }
            for (int conflicts = 0;; conflicts++) {
                ObjectNode live = find(collection);
                try {
                    return record(collection, live,
                            live == null ? create(collection, revision) : update(collection, revision, live));
                } catch (StatusException e) {
                    if (e.status().reason() != StatusReason.CONFLICT || conflicts == CONFLICTS_MAX) {
                        throw e;
                    }
                }
            }
        }

        private @Nullable ObjectNode find(ApiPath collection) {
            return key.name().isEmpty() ? null : client.find(collection.named(key.name()));
        }

        /** The copy would call a stored webhook or extension server, so it only validates the object. */
        private ObjectChange register(ApiPath collection, Revision revision) {
            if (find(collection) == null && revision.isUnchanged(send("POST", collection, revision.created(), true))) {
                return result(ObjectChange.Result.UNCHANGED, "");
            }
            boolean created = originals.of(manifest.object()).isEmpty();
            applied.add(new Simulator.Applied(manifest.toString(), key, collection.resource(), Map.of(), false, created,
                    false, false));
            return result(created ? ObjectChange.Result.CREATED : ObjectChange.Result.CHANGED, "");
        }

        private ObjectNode create(ApiPath collection, Revision revision) {
            ObjectNode object = revision.created();
            return send("POST", collection, Hooks.isProgram(object) ? Trials.completingAtOnce(object) : object, false);
        }

        private ObjectNode update(ApiPath collection, Revision revision, ObjectNode live) {
            ApiPath path = collection.named(key.name());
            differences = revision.differences(live);
            if (revision.areRemovalsKnown()) {
                return send("PUT", path, revision.appliedTo(live, true), false);
            }
            ObjectNode merged = revision.appliedTo(live, false);
            ObjectNode replaced = revision.appliedTo(live, true);
            Optional<ObjectNode> valid = tryOut(path, replaced);
            possiblyRemoved = Revision.lost(tryOut(path, merged).orElse(merged), valid.orElse(replaced));
            try {
                return send("PUT", path, valid.isPresent() ? replaced : merged, false);
            } catch (StatusException e) {
                possiblyRemoved = List.of(); // It is refused with and without these fields.
                throw e;
            }
        }

        /** Returns the result of an update without storing it; empty if it is refused. */
        private Optional<ObjectNode> tryOut(ApiPath path, ObjectNode object) {
            try {
                return Optional.of(send("PUT", path, object, true));
            } catch (StatusException e) {
                if (e.status().reason() == StatusReason.CONFLICT || !Refusals.isRefusal(e.status())) {
                    throw e;
                }
                return Optional.empty();
            }
        }

        private ObjectChange record(ApiPath collection, @Nullable ObjectNode live, ObjectNode stored) {
            cluster.expect(collection.resource(), stored);
            references.applied(stored);
            if (live != null && Revision.lost(live, stored).isEmpty() && Revision.lost(stored, live).isEmpty()) {
                return result(ObjectChange.Result.UNCHANGED, "");
            }
            add(collection.resource(), live, stored);
            Cautions.of(manifest.object(), live, stored)
                    .ifPresent(text -> cautions.computeIfAbsent(text, first -> new ArrayList<>()).add(workload()));
            if (key.kind().equals(Key.CRON_JOB) && !manifest.object().path("spec").path("suspend").asBoolean(false)) {
                ObjectNode job = send("POST", ApiPath.of(Resources.JOBS).in(key.namespace()), Trials.jobOf(stored),
                        false);
                cluster.expect(Resources.JOBS, job);
                add(Resources.JOBS, null, job);
            }
            return result(live == null ? ObjectChange.Result.CREATED : ObjectChange.Result.CHANGED, "");
        }

        private void add(GroupVersionResource written, @Nullable ObjectNode live, ObjectNode stored) {
            JsonNode spec = stored.path("spec");
            applied.add(new Simulator.Applied(manifest.toString(), Key.of(stored), written,
                    PodReader.strings(stored.path("metadata").path("labels")), true, live == null,
                    live != null && !live.path("spec").path("replicas").equals(spec.path("replicas")),
                    live != null && Trials.needsSurge(spec)
                            && !live.path("spec").path("template").equals(spec.path("template"))));
        }
    }

    private ObjectNode send(String method, ApiPath path, ObjectNode object, boolean dryRun) {
        Map<String, String> query = new TreeMap<>(
                Map.of("fieldManager", "kubectl-client-side-apply", "fieldValidation", "Strict"));
        if (dryRun) {
            query.put("dryRun", "All");
        }
        return client.send(ApiRequest.of(method, path.text()).withQuery(ApiRequest.query(query))
                .withBody(ApiRequest.JSON, JsonWriter.write(object))).tree();
    }
}
