package io.myriad.apiserver.kind.core.pod;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.difference.Difference;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.TreeComparison;

/** Adds containers to a running pod through the {@code ephemeralcontainers} subresource. */
public final class EphemeralContainers {
    private static final String LIST = "ephemeralContainers";
    /** The fields that are forbidden for ephemeral containers. */
    private static final List<String> FORBIDDEN = List.of("ports", "resources", "resizePolicy", "restartPolicy",
            "restartPolicyRules", "livenessProbe", "readinessProbe", "startupProbe", "lifecycle");
    private static final String CANNOT = "cannot be set for an Ephemeral Container";

    private EphemeralContainers() {}

    /** Restores everything except the ephemeral containers from the old pod. */
    public static void prepare(ObjectNode pod, ObjectNode old) {
        ObjectNode spec = (ObjectNode) old.path("spec").deepCopy();
        Defaults.keep(spec, pod.path("spec"), LIST);
        pod.set("spec", spec);
        Defaults.keep(pod, old, "status");
        Defaults.keepMetadata(pod, old);
    }

    /** Validates a pod after {@link #prepare}. */
    public static List<FieldError> validate(ObjectNode pod, ObjectNode old, Features features) {
        if (old.path("metadata").path("annotations").has("kubernetes.io/config.mirror")) {
            return List.of(FieldError.forbidden("", "static pods do not support ephemeral containers"));
        }
        List<FieldError> errors = new ArrayList<>();
        Check spec = Check.ofUpdate(pod, old, errors, features).at("spec");
        PodSpecValidation.validate(spec, false);
        for (JsonNode before : old.path("spec").path(LIST)) {
            JsonNode now = spec.at(LIST).value().valueStream()
                    .filter(container -> container.path("name").equals(before.path("name"))).findFirst()
                    .orElse(null);
            String existing = "existing ephemeral containers \"" + before.path("name").stringValue("")
                    + "\" may not be ";
            if (now == null) {
                spec.at(LIST).forbidden(existing + "removed\n");
            } else if (!TreeComparison.same(now, before)) {
                spec.at(LIST).forbidden(
                        existing + "changed\n" + Difference.between("EphemeralContainer", before, now));
            }
        }
        return errors;
    }

    /**
     * Validates the rules specific to ephemeral containers.
     *
     * @param others the names of the pod's other containers
     */
    static void validate(Check container, Set<String> others) {
        Check target = container.at("targetContainerName");
        if (!target.empty() && !others.contains(target.text())) {
            target.notFound();
        }
        for (String field : FORBIDDEN) {
            if (container.at(field).present() && !(field.equals("resources") && container.at(field).empty())) {
                container.at(field).forbidden(CANNOT);
            }
        }
        container.at("volumeMounts").items(mount -> {
            for (String field : new String[]{"subPath", "subPathExpr"}) {
                if (!mount.at(field).empty()) {
                    mount.at(field).forbidden(CANNOT);
                }
            }
        });
    }
}
