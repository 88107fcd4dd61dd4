package io.myriad.apiserver.registry.subresource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.apply.ScaleOwnership;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Resource;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.version.Feature;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.LabelValidation;
import io.myriad.apiserver.registry.Metadata;
import io.myriad.apiserver.registry.PatchType;
import io.myriad.apiserver.registry.Registry;
import io.myriad.apiserver.registry.Result;
import io.myriad.apiserver.registry.ScalePaths;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.registry.Updater;
import io.myriad.apiserver.registry.WriteRequest;
import io.myriad.apiserver.registry.Writes;
import io.myriad.apiserver.storage.CachedObject;

/**
 * The {@code scale} subresource: reads the replica count from the parent object, and writes it subject to the
 * parent's validation.
 */
public final class ScaleResource implements ObjectPart {
    private static final GroupVersionKind KIND = new GroupVersionKind("autoscaling", "v1", "Scale");

    /** Marks unset replicas, so that a patch of another field does not set them to zero. */
    private static final int UNSET = Integer.MIN_VALUE;

    private static final Strategy STRATEGY = new Strategy() {
        @Override
        public Set<String> resetFields(Target target) {
            return Set.of("status");
        }
    };

    private final Registry registry;
    private final ServedResource parent;
    private final ScalePaths paths;
    private final ServedResource scale;

    /**
     * @param parent the scalable resource
     * @param type the type of {@code autoscaling/v1 Scale}
     */
    public ScaleResource(Registry registry, ServedResource parent, ObjectType type, ScalePaths paths) {
        this.registry = registry;
        this.parent = parent;
        this.paths = paths;
        Resource of = parent.resource();
        Resource described = new Resource(of.name(), KIND, "", List.of(), List.of(), of.namespaced(), of.level(),
                Set.of(), type, null, List.of());
        this.scale = new ServedResource(described, STRATEGY, parent.storage(), parent.form(), null);
    }

    @Override
    public GroupVersionKind kind() {
        return KIND;
    }

    @Override
    public ObjectType type() {
        return scale.type();
    }

    @Override
    public Result get(String namespace, String name, String resourceVersion) {
        CachedObject object = parent.storage().get(namespace, name, resourceVersion);
        if (object == null) {
            throw parent.notFound(name);
        }
        ObjectNode decoded = parent.form().decodeLazily(object);
        if (lacksReplicas(decoded)) {
            throw new StatusException(
                    Status.internal("the spec replicas field \"" + replicasPath() + "\" does not exist"));
        }
        return result(decoded);
    }

    @Override
    public Result update(ObjectNode sent, WriteRequest request) {
        return write(registry.replacement(scale, sent, request), request);
    }

    @Override
    public Result patch(PatchType type, byte[] patch, boolean force, WriteRequest request) {
        return write(registry.patcher().parse(type, patch, scale, force, request), request);
    }

    private Result write(Updater.Change change, WriteRequest request) {
        Updater.Scope whole = Updater.Scope.of(parent, Strategy.Target.MAIN);
        Updater.Scope scope = new Updater.Scope(whole.target(), whole.prepare(), whole.validate(), this::show);
        Result written = registry.updater().update(parent, scope, existing -> changed(existing, change, request),
                request, null);
        return switch (written) {
            case Result.Stored stored -> result(parent.form().decode(stored.object()));
            case Result.Tree tree -> result(tree.object());
            case Result.Success success -> success;
            case Result.Listing listing -> listing;
        };
    }

    /** Passes the update to admission as a Scale rather than as its parent object. */
    private void show(AdmissionPlugin.Attributes write, Consumer<AdmissionPlugin.Attributes> admission) {
        ObjectNode object = Objects.requireNonNull(write.object());
        ObjectNode shown = scaleOf(object);
        int before = shown.path("spec").path("replicas").intValue(0);
        admission.accept(new AdmissionPlugin.Attributes(write.operation(), write.resource(), KIND, write.subresource(),
                write.namespace(), write.name(), write.user(), shown,
                scaleOf(Objects.requireNonNull(write.oldObject())),
                write.dryRun(), write.warnings()));
        int after = shown.path("spec").path("replicas").intValue(0);
        if (after != before) {
            put(object, paths.specReplicas(), after);
        }
    }

    private ObjectNode changed(@Nullable ObjectNode existing, Updater.Change change, WriteRequest request) {
        if (existing == null) {
            throw parent.notFound(request.name());
        }
        ObjectNode before = scaleOf(existing);
        Metadata metadata = Metadata.of(existing);
        JsonNode managed = metadata.node().get("managedFields");
        ArrayNode owners = ScaleOwnership.toScale(managed, ownedPaths());
        if (!owners.isEmpty()) {
            Metadata.of(before).node().set("managedFields", owners);
        }
        if (lacksReplicas(existing)) {
            before.withObjectProperty("spec").put("replicas", UNSET);
        }
        ObjectNode wanted = change.apply(before);
        if (wanted.path("spec").path("replicas").intValue(0) == UNSET) {
            throw new StatusException(
                    Status.badRequest("the spec replicas field \"" + replicasPath() + "\" cannot be empty"));
        }
        Metadata scaleMetadata = Metadata.of(wanted);
        Writes.matchName(scaleMetadata, request.name());
        Writes.matchNamespace(scaleMetadata, parent.resource().namespaced() ? request.namespace() : "");
        requireValid(wanted);
        ObjectNode object = existing.deepCopy();
        put(object, paths.specReplicas(), wanted.path("spec").path("replicas").intValue(0));
        Metadata result = Metadata.of(object);
        if (!scaleMetadata.resourceVersion().isEmpty()) {
            result.resourceVersion(scaleMetadata.resourceVersion());
        } else if (parent.strategy().allowsUnconditionalUpdate()) {
            result.resourceVersion("");
        }
        ArrayNode owned = ScaleOwnership.toParent(managed, scaleMetadata.node().get("managedFields"),
                parent.kind().apiVersion(), ownedPaths());
        if (owned.isEmpty()) {
            result.node().remove("managedFields");
        } else {
            result.node().set("managedFields", owned);
        }
        return object;
    }

    /** Whether the replicas field is unset, which only a custom resource allows; built-in kinds default it. */
    private boolean lacksReplicas(ObjectNode object) {
        return parent.custom() && !at(object, paths.specReplicas()).isNumber();
    }

    private String replicasPath() {
        return "." + String.join(".", paths.specReplicas());
    }

    private Map<String, List<String>> ownedPaths() {
        return Map.of(parent.kind().apiVersion(), paths.specReplicas());
    }

    private void requireValid(ObjectNode scale) {
        List<FieldError> errors = new ArrayList<>();
        Check check = Check.of(scale, errors, registry.writes().features());
        if (!parent.custom() && !check.has(Feature.UNVALIDATED_SCALE_METADATA)) {
            LabelValidation.labels(check.at("metadata").at("labels"));
            LabelValidation.annotations(check.at("metadata").at("annotations"));
        }
        check.at("spec").at("replicas").min(0);
        if (!errors.isEmpty()) {
            throw new StatusException(Status.invalid(KIND, Metadata.of(scale).name(), errors));
        }
    }

    private Result result(ObjectNode object) {
        return new Result.Tree(200, KIND, scale.type(), scaleOf(object), scale);
    }

    /** Returns the Scale of an object. */
    private ObjectNode scaleOf(ObjectNode object) {
        ObjectNode result = JsonNodes.FACTORY.objectNode().put("kind", KIND.kind()).put("apiVersion",
                KIND.apiVersion());
        ObjectNode metadata = result.putObject("metadata");
        for (String field : List.of("name", "namespace", "uid", "resourceVersion", "creationTimestamp")) {
            JsonNode value = object.path("metadata").get(field);
            if (value != null) {
                metadata.set(field, value);
            }
        }
        ObjectNode spec = result.putObject("spec");
        int replicas = at(object, paths.specReplicas()).intValue(0);
        if (replicas != 0) {
            spec.put("replicas", replicas);
        }
        ObjectNode status = result.putObject("status").put("replicas",
                at(object, paths.statusReplicas()).intValue(0));
        String selector = selector(at(object, paths.selector()));
        if (!selector.isEmpty()) {
            status.put("selector", selector);
        }
        return result;
    }

    private static String selector(JsonNode selector) {
        if (selector.isString()) {
            return selector.asString();
        }
        boolean structured = selector.has("matchLabels") || selector.has("matchExpressions");
        if (structured) {
            return LabelSelector.of(selector).toString();
        }
        Map<String, String> labels = new TreeMap<>();
        selector.forEachEntry((key, value) -> labels.put(key, value.asString()));
        return labels.isEmpty() ? "" : LabelSelector.ofLabels(labels).toString();
    }

    private static JsonNode at(JsonNode object, List<String> path) {
        JsonNode node = object;
        for (String part : path) {
            node = node.path(part);
        }
        return path.isEmpty() ? JsonNodes.FACTORY.missingNode() : node;
    }

    private static void put(ObjectNode object, List<String> path, int value) {
        ObjectNode node = object;
        for (String part : path.subList(0, path.size() - 1)) {
            node = node.withObjectProperty(part);
        }
        node.put(path.getLast(), value);
    }
}
