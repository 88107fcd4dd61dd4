package io.myriad.whatif.copy;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.Workload;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Discovery;
import io.myriad.importer.copy.Hooks;
import io.myriad.importer.copy.Key;
import io.myriad.importer.copy.RemoteServers;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Manifest;
import io.myriad.whatif.change.Settling;
import io.myriad.whatif.manifest.Definitions;
import io.myriad.whatif.manifest.Jobs;
import io.myriad.whatif.manifest.ObjectChange;
import io.myriad.whatif.manifest.Originals;
import io.myriad.whatif.manifest.Refusals;
import io.myriad.whatif.manifest.Revision;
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
    private final LiveObjects objects;
    private final Settling settling;
    private final Originals originals;
    private final Ledger ledger;
    private final boolean strict;

    /** @param strict whether an unknown field is refused, as with kubectl and unlike with Helm */
    Applier(Workspace copy, Originals originals, Ledger ledger, boolean strict) {
        this.client = copy.client();
        this.source = copy.source();
        this.objects = copy.objects();
        this.settling = copy.settling();
        this.originals = originals;
        this.ledger = ledger;
        this.strict = strict;
    }

    void apply(List<Manifest> manifests) throws InterruptedException {
        int written = ledger.applied().size();
        manifests.stream().filter(one -> FIRST.contains(one.kind()))
                .sorted(Comparator.comparingInt(one -> FIRST.indexOf(one.kind()))).forEachOrdered(this::write);
        if (ledger.applied().size() > written) {
            objects.awaitEstablished(manifests.stream().filter(Definitions::isOne).toList());
            settling.settle();
            objects.refresh();
        }
        manifests.stream().filter(one -> !FIRST.contains(one.kind())).forEachOrdered(this::write);
    }

    private void write(Manifest manifest) {
        ledger.add(new Write(manifest, objects.resource(manifest.type())).run());
    }

    /** Deletes the objects of manifests that have a namespace exactly if their kind has. */
    void delete(List<Manifest> manifests) {
        for (Manifest manifest : manifests) {
            try {
                objects.path(manifest).filter(path -> client.find(path) != null).ifPresent(path -> {
                    client.delete(path, DeleteOptions.DEFAULT.withPropagation("Background"));
                    ledger.deleted(manifest);
                });
            } catch (StatusException e) {
                if (!Refusals.isRefusal(e.status())) {
                    throw new UserError(manifest.description() + ": " + e.getMessage(), e);
                }
                if (e.status().reason() == StatusReason.NOT_FOUND) {
                    ledger.deleted(manifest); // It has gone with its owner or its definition.
                } else {
                    ledger.add(manifest, ObjectChange.Result.REFUSED, "it cannot be deleted: " + e.status().message());
                }
            }
        }
    }

    /** The application of one manifest. */
    private final class Write {
        private final Manifest manifest;
        private final Discovery.@Nullable ApiResource resource;
        private final Key key;
        private List<String> differences = List.of();
        private List<String> possiblyRemoved = List.of();

        Write(Manifest manifest, Discovery.@Nullable ApiResource resource) {
            this.manifest = manifest;
            this.resource = resource;
            this.key = new Key(Key.kindName(manifest.type()),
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
                    throw new UserError(manifest.description() + ": " + e.getMessage(), e);
                }
                boolean namespaceUnknown = e.status().message().startsWith("namespaces \"")
                        && !source.hasAll("Namespace");
                return result(namespaceUnknown ? ObjectChange.Result.NOT_APPLIED : ObjectChange.Result.REFUSED,
                        Refusals.explain(e.status(), differences));
            }
        }

        private ObjectChange result(ObjectChange.Result result, String cause) {
            return new ObjectChange(workload(), manifest.place().toString(), result, cause, possiblyRemoved);
        }

        private Workload workload() {
            return new Workload(key.shortKind(), key.namespace(), key.name());
        }

        private ObjectChange withoutResource() {
            return source.knowsKindsOf(manifest.type().group())
                    ? result(ObjectChange.Result.REFUSED,
                            "the cluster has no such kind in " + manifest.type().apiVersion())
                    : result(ObjectChange.Result.NOT_APPLIED,
                            "no CRD for " + manifest.type().apiVersion() + " was read");
        }

        private ObjectChange to(ApiPath collection, Revision revision) {
            if (RemoteServers.isRegistration(manifest.object()) && find(collection) == null) {
                return register(collection, revision);
            }
            if (source.isAssumed(key) && (key.kind().equals(Key.CLAIM) || key.kind().equals(Key.VOLUME))) {
                return result(ObjectChange.Result.NOT_APPLIED, "it is in use, but was not read");
            }
            boolean anew = Hooks.isProgram(manifest.object())
                    || Jobs.isRecreated(manifest.object(),
                            originals.of(manifest.object()).orElseGet(JsonNodes.FACTORY::objectNode))
                    || (source.isAssumed(key) && REPLACED.contains(key.shortKind()));
            if (anew && find(collection) != null) {
                client.delete(collection.named(key.name()),
                        DeleteOptions.DEFAULT.withGracePeriodSeconds(0).withPropagation("Background"));
            }
            for (int conflicts = 0;; conflicts++) {
                ObjectNode live = find(collection);
                try {
                    ObjectNode stored = live == null
                            ? create(collection, revision)
                            : update(collection, revision, live);
                    return result(ledger.written(manifest, collection.resource(), live, stored), "");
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

        /** The import leaves out webhook configurations and extension servers, so they are compared with their originals. */
        private ObjectChange register(ApiPath collection, Revision revision) {
            ObjectNode stored = create(collection, revision);
            return result(revision.isUnchanged(stored)
                    ? ObjectChange.Result.UNCHANGED
                    : ledger.written(manifest, collection.resource(), originals.of(manifest.object()).orElse(null),
                            stored),
                    "");
        }

        private ObjectNode create(ApiPath collection, Revision revision) {
            return send("POST", collection, revision.created(), false);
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
    }

    private ObjectNode send(String method, ApiPath path, ObjectNode object, boolean dryRun) {
        Map<String, String> query = new TreeMap<>(
                Map.of("fieldManager", "kubectl-client-side-apply", "fieldValidation", strict ? "Strict" : "Ignore"));
        if (dryRun) {
            query.put("dryRun", "All");
        }
        return client.send(ApiRequest.of(method, path.text()).withQuery(ApiRequest.query(query))
                .withBody(ApiRequest.JSON, JsonWriter.write(object))).tree();
    }
}
