package io.myriad.apiserver.registry.subresource;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.value.Names;
import io.myriad.api.version.Feature;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.LabelValidation;
import io.myriad.apiserver.registry.Metadata;
import io.myriad.apiserver.registry.Registry;
import io.myriad.apiserver.registry.Result;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.registry.WriteRequest;
import io.myriad.apiserver.registry.Writes;

/** Binds pods to nodes. */
public final class PodBinding {
    private static final GroupVersionKind KIND = new GroupVersionKind("", "v1", "Binding");

    private final Writes writes;

    public PodBinding(Registry registry) {
        this.writes = registry.writes();
    }

    /**
     * Binds a pod.
     *
     * @param pods the pods resource
     * @param binding the Binding from the request
     * @param request identifies the pod
     * @throws StatusException 409 if the pod is already assigned to a node or is being deleted
     */
    public Result bind(ServedResource pods, ObjectNode binding, WriteRequest request) {
        Metadata metadata = Metadata.of(binding);
        Writes.matchNamespace(metadata, request.namespace());
        if (!metadata.name().equals(request.name())) {
            throw new StatusException(Status.badRequest("name in URL does not match name in Binding object"));
        }
        JsonNode target = binding.path("target");
        requireValid(binding, metadata.name());
        AdmissionPlugin.Attributes attributes = new AdmissionPlugin.Attributes(AdmissionPlugin.Operation.CREATE,
                pods.name(), KIND, "binding", request.namespace(), request.name(), request.user(), binding, null,
                request.dryRun(), request.warnings());
        writes.admission().admit(attributes);
        writes.admission().validate(attributes);
        Modifier.modify(pods, request.namespace(), request.name(),
                new Modifier.Preconditions(metadata.uid(), metadata.resourceVersion()), request.dryRun(),
                pod -> assign(pod, binding, target.path("name").asString("")));
        return new Result.Success(201, null);
    }

    private void requireValid(ObjectNode binding, String name) {
        List<FieldError> errors = new ArrayList<>();
        Check check = Check.of(binding, errors, writes.features());
        JsonNode target = binding.path("target");
        String kind = target.path("kind").asString("");
        if (!kind.isEmpty() && !kind.equals("Node")) {
            errors.add(FieldError.notSupported("target.kind", kind, List.of("Node", "<empty>")));
        }
        if (target.path("name").asString("").isEmpty()) {
            errors.add(FieldError.required("target.name", ""));
        }
        if (check.has(Feature.VALIDATED_BINDING_TARGET)) {
            check.at("target").at("name").named(Names::dns1123Subdomain);
        } else if (check.has(Feature.VALIDATED_BINDING_METADATA)) {
            LabelValidation.annotations(check.at("metadata").at("annotations"));
            LabelValidation.labels(check.at("metadata").at("labels"));
        }
        if (!errors.isEmpty()) {
            throw new StatusException(Status.invalid(KIND, name, errors));
        }
    }

    private void assign(ObjectNode pod, ObjectNode binding, String node) {
        Metadata metadata = Metadata.of(pod);
        ObjectNode spec = pod.withObjectProperty("spec");
        if (metadata.isDeleting()) {
            throw conflict(metadata.name(),
                    "pod " + metadata.name() + " is being deleted, cannot be assigned to a host");
        }
        String assigned = spec.path("nodeName").asString("");
        if (!assigned.isEmpty()) {
            throw conflict(metadata.name(),
                    "pod " + metadata.name() + " is already assigned to node \"" + assigned + "\"");
        }
        if (!spec.path("schedulingGates").isEmpty()) {
            throw conflict(metadata.name(), "pod " + metadata.name() + " has non-empty .spec.schedulingGates");
        }
        spec.put("nodeName", node);
        if (pod.get("status") instanceof ObjectNode status
                && writes.features().isEnabled(Feature.CLEARING_NOMINATED_NODE_NAME_AFTER_BINDING)) {
            status.remove("nominatedNodeName");
        }
        for (String kept : writes.features().isEnabled(Feature.POD_TOPOLOGY_LABELS_ADMISSION)
                ? List.of("annotations", "labels")
                : List.of("annotations")) {
            JsonNode sent = binding.path("metadata").path(kept);
            if (!sent.isEmpty()) {
                metadata.node().withObjectProperty(kept).setAll((ObjectNode) sent);
            }
        }
        Conditions.set(pod, "PodScheduled", "True", "", "", writes.now());
    }

    private static StatusException conflict(String name, String reason) {
        return new StatusException(Status.conflict("pods/binding", name, reason));
    }
}
