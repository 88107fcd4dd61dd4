package io.myriad.whatif.copy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.patch.ClientSideApply;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.Lists;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.importer.copy.Key;
import io.myriad.importer.copy.RemoteServers;
import io.myriad.scheduler.model.PodReader;
import io.myriad.terminal.UserError;
import io.myriad.whatif.change.Settling;
import io.myriad.whatif.change.Simulator;
import io.myriad.whatif.source.Source;

/**
 * Applies manifests as {@code kubectl apply} does: on the client side, or on the server side for an existing object that
 * was not applied that way before.
 */
final class Applier {
    /** Other objects depend on these kinds, so they are applied first. */
    private static final List<String> FIRST = List.of("Namespace", "CustomResourceDefinition", "PriorityClass",
            "RuntimeClass", "PodDisruptionBudget", "ResourceQuota", "LimitRange", "ServiceAccount", "StorageClass");
    /** Controllers write the status of an object meanwhile. */
    private static final int CONFLICTS_MAX = 10;
    private static final Map<String, String> STRICT = Map.of("fieldManager", "kubectl-client-side-apply",
            "fieldValidation", "Strict");

    private final ApiClient client;
    private final WatchedCluster cluster;
    private final Settling settling;
    private final List<Simulator.Applied> applied = new ArrayList<>();

    Applier(ApiClient client, WatchedCluster cluster, Settling settling) {
        this.client = client;
        this.cluster = cluster;
        this.settling = settling;
    }

    /** Returns the objects that have changed. */
    List<Simulator.Applied> apply(Manifests manifests) throws InterruptedException {
        for (boolean first : new boolean[]{true, false}) {
            List<Manifests.Manifest> stage = manifests.all().stream()
                    .filter(one -> FIRST.contains(one.kind().kind()) == first)
                    .sorted(Comparator.comparingInt(one -> FIRST.indexOf(one.kind().kind()))).toList();
            Discovery discovery = new Discovery(client, System::nanoTime);
            for (Manifests.Manifest manifest : stage) {
                try {
                    apply(manifest, discovery);
                } catch (StatusException e) {
                    throw new UserError(manifest + ": " + e.getMessage(), e);
                }
            }
            if (first && !stage.isEmpty()) {
                settling.settle();
            }
        }
        if (!applied.isEmpty()) {
            enforceAutoscalerBounds(new Discovery(client, System::nanoTime));
        }
        return List.copyOf(applied);
    }

    private void apply(Manifests.Manifest manifest, Discovery discovery) {
        Discovery.ApiResource resource = discovery.find(manifest.kind());
        if (resource == null) {
            throw new UserError(manifest + ": the cluster has no such kind in " + manifest.kind().apiVersion()
                    + "; correct it, or apply its CustomResourceDefinition too");
        }
        ObjectNode object = manifest.object().deepCopy();
        String namespace = Key.of(object).namespace();
        ApiPath collection = ApiPath.of(resource.name())
                .in(!resource.namespaced() ? "" : namespace.isEmpty() ? "default" : namespace);
        if (RemoteServers.isRegistration(object)) {
            applied.add(
                    new Simulator.Applied(manifest.toString(), Key.of(object), resource.name(), Map.of(), false, true,
                            false, false));
            return;
        }
        RemoteServers.removeConversionWebhook(object);
        if (Source.isController(Key.of(object).kind()) && object.path("spec").path("minReadySeconds").asInt(0) > 0) {
            object.withObjectProperty("spec").remove("minReadySeconds"); // Rollouts would wait between their steps.
        }
        for (int conflicts = 0;; conflicts++) {
            ObjectNode live = manifest.name().isEmpty() ? null : client.find(collection.named(manifest.name()));
            try {
                record(manifest, resource.name(), live, write(collection, live, object));
                return;
            } catch (StatusException e) {
                if (e.status().reason() != StatusReason.CONFLICT || conflicts == CONFLICTS_MAX) {
                    throw e;
                }
            }
        }
    }

    private ObjectNode write(ApiPath collection, @Nullable ObjectNode live, ObjectNode object) {
        ApiPath path = collection.named(Key.of(object).name());
        if (live != null && !live.path("metadata").path("annotations").has(ClientSideApply.ANNOTATION)) {
            return client.apply(path, "kubectl", true, object);
        }
        ObjectNode merged = ClientSideApply.apply(live, object, Schema.builtin().kind(Key.kindOf(object)));
        return client.send((live == null ? ApiRequest.of("POST", collection.text()) : ApiRequest.of("PUT", path.text()))
                .withQuery(ApiRequest.query(STRICT)).withBody(ApiRequest.JSON, JsonWriter.write(merged))).tree();
    }

    private void record(Manifests.Manifest manifest, GroupVersionResource resource, @Nullable ObjectNode live,
            ObjectNode stored) {
        cluster.expect(resource, stored);
        if (live == null || !content(live).equals(content(stored))) {
            applied.add(new Simulator.Applied(manifest.toString(), Key.of(stored), resource,
                    PodReader.strings(stored.path("metadata").path("labels")), true, live == null,
                    live != null && !live.path("spec").path("replicas").equals(stored.path("spec").path("replicas")),
                    live != null && surges(live.path("spec"), stored.path("spec"))));
        }
    }

    private static boolean surges(JsonNode before, JsonNode after) {
        JsonNode rolling = after.path("strategy").path("rollingUpdate");
        String unavailable = rolling.path("maxUnavailable").asString("");
        boolean none = unavailable.endsWith("%")
                ? Long.parseLong(unavailable.replace("%", "")) * after.path("replicas").asLong(1) < 100
                : unavailable.equals("0");
        return none && !rolling.path("maxSurge").asString("").matches("0%?")
                && !before.path("template").equals(after.path("template"));
    }

    /** Returns an object without the fields that any apply changes. */
    private static ObjectNode content(ObjectNode object) {
        ObjectNode content = object.deepCopy().without("status");
        content.withObjectProperty("metadata").retain("labels", "annotations").withObjectProperty("annotations")
                .remove(ClientSideApply.ANNOTATION);
        return content;
    }

    /** Autoscalers do not run in the copy, but they keep their targets within bounds whatever the metrics. */
    private void enforceAutoscalerBounds(Discovery discovery) {
        Set<Key> changed = applied.stream().map(Simulator.Applied::key).collect(Collectors.toSet());
        for (ObjectNode autoscaler : Lists.all(client, ApiPath.of(Resources.HORIZONTAL_POD_AUTOSCALERS), Selection.ALL,
                ApiObject::copy)) {
            JsonNode spec = autoscaler.path("spec");
            GroupVersionKind kind = Key.kindOf(spec.path("scaleTargetRef"));
            Key target = new Key(Key.kindName(kind), Key.of(autoscaler).namespace(),
                    spec.path("scaleTargetRef").path("name").asString(""));
            Discovery.ApiResource resource = Source.isController(target.kind())
                    && (changed.contains(target) || changed.contains(Key.of(autoscaler))) ? discovery.find(kind) : null;
            ApiPath path = resource == null
                    ? null
                    : ApiPath.of(resource.name()).in(target.namespace()).named(target.name());
            ObjectNode live = path == null ? null : client.find(path);
            if (path != null && live != null) {
                int replicas = live.path("spec").path("replicas").asInt(0);
                int bounded = Math.max(spec.path("minReplicas").asInt(1),
                        Math.min(replicas, spec.path("maxReplicas").asInt(replicas)));
                // An autoscaler leaves a target alone that has been scaled to zero.
                if (replicas > 0 && bounded != replicas) {
                    ObjectNode patch = JsonNodes.FACTORY.objectNode();
                    patch.putObject("spec").put("replicas", bounded);
                    ObjectNode scaled = client.patch(path, PatchType.MERGE, patch);
                    cluster.expect(path.resource(), scaled);
                    if (!changed.contains(target)) {
                        applied.add(new Simulator.Applied(target.toString(), target, path.resource(), Map.of(), true,
                                false, true, false));
                    }
                }
            }
        }
    }
}
