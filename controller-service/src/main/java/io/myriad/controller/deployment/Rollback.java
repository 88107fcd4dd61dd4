package io.myriad.controller.deployment;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.controller.pods.PodTemplates;

/**
 * A rollback requested by the legacy annotation ({@code kubectl rollout undo} changes the template directly instead).
 * The Deployment gets the template and annotations of the requested revision's ReplicaSet, which the rollout then
 * reuses. The rollback annotation is always removed. Has no side effects.
 *
 * @param deployment the updated Deployment
 * @param warning whether the rollback was not performed
 * @param reason the event's reason
 * @param message the event's message
 */
record Rollback(ObjectNode deployment, boolean warning, String reason, String message) {
    private static final String NOT_FOUND = "DeploymentRollbackRevisionNotFound";

    /** Returns the requested rollback, or null if there is none. */
    static @Nullable Rollback of(ObjectNode tree, List<ReplicaSetView> replicaSets) {
        String asked = tree.path("metadata").path("annotations").path(Annotations.ROLLBACK_TO).asString("");
        long revision;
        try {
            revision = Long.parseLong(asked);
        } catch (NumberFormatException e) {
            return null;
        }
        ObjectNode changed = tree.deepCopy();
        changed.withObject("metadata").withObject("annotations").remove(Annotations.ROLLBACK_TO);
        if (revision == 0) {
            revision = revisionBefore(replicaSets);
            if (revision == 0) {
                return new Rollback(changed, true, NOT_FOUND, "Unable to find last revision.");
            }
        }
        for (ReplicaSetView one : replicaSets) {
            if (one.revision() == revision) {
                return to(one, changed, revision);
            }
        }
        return new Rollback(changed, true, NOT_FOUND, "Unable to find the revision to rollback to.");
    }

    private static Rollback to(ReplicaSetView replicaSet, ObjectNode changed, long revision) {
        String name = changed.path("metadata").path("name").asString("");
        ObjectNode spec = changed.withObject("spec");
        if (PodTemplates.equal(spec.path("template"), replicaSet.template())) {
            return new Rollback(changed, true, "DeploymentRollbackTemplateUnchanged",
                    "The rollback revision contains the same template as current deployment \"" + name + "\"");
        }
        JsonNode template = replicaSet.template().deepCopy();
        if (template.path("metadata").path("labels") instanceof ObjectNode labels) {
            labels.remove(PodTemplates.HASH_LABEL);
        }
        spec.set("template", template);
        ObjectNode annotations = changed.withObject("metadata").withObject("annotations");
        annotations.properties().removeIf(entry -> !Annotations.isOwn(entry.getKey()));
        replicaSet.annotations().forEach((key, value) -> {
            if (!Annotations.isOwn(key)) {
                annotations.put(key, value);
            }
        });
        return new Rollback(changed, false, "DeploymentRollback",
                "Rolled back deployment \"" + name + "\" to revision " + revision);
    }

    /** Returns the second highest revision, or 0 if there is none. */
    private static long revisionBefore(List<ReplicaSetView> replicaSets) {
        long highest = 0;
        long second = 0;
        for (ReplicaSetView one : replicaSets) {
            long revision = one.revision();
            if (revision >= highest) {
                second = highest;
                highest = revision;
            } else if (revision > second) {
                second = revision;
            }
        }
        return second;
    }
}
