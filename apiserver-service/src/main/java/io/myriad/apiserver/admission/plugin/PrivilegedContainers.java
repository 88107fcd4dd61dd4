package io.myriad.apiserver.admission.plugin;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.apiserver.admission.AdmissionPlugin;

/** Rejects privileged containers in pods and pod templates unless {@code --allow-privileged} is set. */
final class PrivilegedContainers implements AdmissionPlugin {
    private static final List<String> CONTAINERS = List.of("initContainers", "containers", "ephemeralContainers");

    @Override
    public String name() {
        return "PrivilegedContainers";
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode object = attributes.object();
        String path = podSpec(attributes.resource().groupResource());
        boolean specified = attributes.subresource().isEmpty()
                || attributes.subresource().equals("ephemeralcontainers");
        if (object == null || path.isEmpty() || !specified) {
            return;
        }
        List<FieldError> errors = new ArrayList<>();
        JsonNode spec = object;
        for (String field : path.split("\\.")) {
            spec = spec.path(field);
        }
        for (String list : CONTAINERS) {
            for (int i = 0; i < spec.path(list).size(); i++) {
                if (spec.path(list).get(i).path("securityContext").path("privileged").asBoolean(false)) {
                    errors.add(FieldError.forbidden(path + "." + list + "[" + i + "].securityContext.privileged",
                            "disallowed by cluster policy"));
                }
            }
        }
        if (!errors.isEmpty()) {
            throw new StatusException(Status.invalid(attributes.kind(), attributes.name(), errors));
        }
    }

    /** Returns the path of the pod spec in objects of a resource; empty if they have none. */
    private static String podSpec(String resource) {
        return switch (resource) {
            case "pods" -> "spec";
            case "podtemplates" -> "template.spec";
            case "cronjobs.batch" -> "spec.jobTemplate.spec.template.spec";
            case "daemonsets.apps", "deployments.apps", "jobs.batch", "replicasets.apps", "replicationcontrollers",
                    "statefulsets.apps" ->
                "spec.template.spec";
            default -> "";
        };
    }
}
