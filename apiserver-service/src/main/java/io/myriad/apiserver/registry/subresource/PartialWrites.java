package io.myriad.apiserver.registry.subresource;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.GroupVersionKind;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.certificates.SigningRequestStatus;
import io.myriad.apiserver.kind.core.pod.EphemeralContainers;
import io.myriad.apiserver.kind.core.pod.PodResize;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.registry.PatchType;
import io.myriad.apiserver.registry.Registry;
import io.myriad.apiserver.registry.Result;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.registry.Updater;
import io.myriad.apiserver.registry.WriteRequest;

/**
 * Subresources that accept the whole object but update only one part of it: finalizers of namespaces, approval of
 * certificate signing requests, ephemeral containers, and pod resize.
 */
public record PartialWrites(Registry registry, ServedResource resource) implements ObjectPart {
    /** Whether this class implements the subresource. */
    public static boolean serves(String subresource) {
        return switch (subresource) {
            case "finalize", "approval", "ephemeralcontainers", "resize" -> true;
            default -> false;
        };
    }

    @Override
    public GroupVersionKind kind() {
        return resource.kind();
    }

    @Override
    public ObjectType type() {
        return resource.type();
    }

    @Override
    public Result get(String namespace, String name, String resourceVersion) {
        return registry.get(resource, namespace, name, resourceVersion);
    }

    @Override
    public Result update(ObjectNode sent, WriteRequest request) {
        return registry.updater().update(resource, scope(request.subresource()),
                registry.replacement(resource, sent, request), request, null);
    }

    @Override
    public Result patch(PatchType type, byte[] patch, boolean force, WriteRequest request) {
        return registry.updater().update(resource, scope(request.subresource()),
                registry.patcher().parse(type, patch, resource, force, request), request,
                null);
    }

    private Updater.Scope scope(String subresource) {
        Features features = registry.writes().features();
        return switch (subresource) {
            case "finalize" -> new Updater.Scope(Strategy.Target.STATUS, (object, old) -> keep(object, old, "status"),
                    (object, old) -> finalizerErrors(object));
            case "approval" -> new Updater.Scope(Strategy.Target.STATUS,
                    (object, old) -> SigningRequestStatus.prepareApproval(object, old, registry.writes().now()),
                    (object, old) -> SigningRequestStatus.validate(object, old, true));
            case "ephemeralcontainers" -> new Updater.Scope(Strategy.Target.STATUS, EphemeralContainers::prepare,
                    (object, old) -> EphemeralContainers.validate(object, old, features));
            default ->
                new Updater.Scope(Strategy.Target.STATUS, (object, old) -> PodResize.prepare(object, old, features),
                        (object, old) -> PodResize.validate(object, old, features));
        };
    }

    private static void keep(ObjectNode object, ObjectNode old, String field) {
        JsonNode value = old.get(field);
        if (value == null) {
            object.remove(field);
        } else {
            object.set(field, value.deepCopy());
        }
    }

    private static List<FieldError> finalizerErrors(ObjectNode namespace) {
        List<FieldError> errors = new ArrayList<>();
        JsonNode finalizers = namespace.path("spec").path("finalizers");
        for (int i = 0; i < finalizers.size(); i++) {
            String name = finalizers.get(i).asString();
            if (name.indexOf('/') < 0 && !name.equals("kubernetes")) {
                errors.add(FieldError.invalid("spec.finalizers[" + i + "]", name,
                        "name is neither a standard finalizer name nor is it fully qualified"));
            }
        }
        return errors;
    }
}
