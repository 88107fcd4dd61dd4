package io.myriad.analysis;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.quota.PodResources;
import io.myriad.api.selector.NodeRequirement;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Quantity;
import io.myriad.control.client.ApiObject;
import io.myriad.control.informer.ObjectKey;
import io.myriad.model.simulation.Assumption;
import io.myriad.model.simulation.Imported;
import io.myriad.model.taint.Toleration;

/**
 * What the reports need to know about a pod.
 *
 * @param owner its direct controller, or the pod itself
 * @param node empty until it is scheduled
 * @param held whether its kubelet leaves it as it was imported
 * @param waiting why it is pending, as far as its status says
 * @param placement what it needs of a node; null once it is scheduled
 */
public record PodInfo(ObjectKey key, String uid, Workload owner, Management management, String node, Phase phase,
        boolean terminating, boolean preempted, boolean held, String waiting, Amounts requests,
        List<Toleration> tolerations, Map<String, String> labels, @Nullable Placement placement) {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final Set<String> BUILTIN_VERSIONS = Set.of("v1", "apps/v1", "batch/v1");
    private static final Set<String> REPLICATING_KINDS = Set.of("ReplicaSet", "ReplicationController", "StatefulSet",
            "Job");

    /** The reasons of a waiting container whose message names the faulty field. */
    private static final Set<String> CONFIGURATION_ERRORS = Set.of("CreateContainerConfigError", "InvalidImageName");
    /** The part of a kubelet's message that differs between the pods of one workload. */
    private static final Pattern POD_NAME = Pattern.compile("\\(pod: \"[^\"]*\", ");

    /** The phase, with running pods divided by their readiness. */
    public enum Phase {
        PENDING, NOT_READY, READY, ENDED
    }

    /** What replaces a pod. */
    public enum Management {
        /** A controller of Kubernetes. */
        BUILTIN,
        /** It belongs to its node, as a static pod or that of a DaemonSet. */
        NODE,
        /** An operator. */
        OPERATOR,
        /** A controller whose object was missing in the import. */
        MISSING,
        NONE
    }

    /**
     * What an unscheduled pod needs of a node.
     *
     * @param rejected whether a scheduler has found no node for it
     * @param constrained whether other pods, volumes or devices restrict its nodes too
     * @param onePerNode whether it cannot share a node with its replicas
     */
    public record Placement(NodeRequirement nodes, String scheduler, boolean rejected, boolean constrained,
            boolean onePerNode) {}

    public static PodInfo of(ApiObject object) {
        ObjectView pod = Views.of(object);
        ObjectView metadata = pod.at("metadata");
        ObjectView spec = pod.at("spec");
        ObjectView status = pod.at("status");
        Workload owner = Workload.controlling(metadata, Workload.of(object));
        String node = spec.at("nodeName").text();
        Phase phase = switch (status.at("phase").text()) {
            case "Succeeded", "Failed" -> Phase.ENDED;
            case "", "Pending" -> Phase.PENDING;
            default -> Views.condition(status, "Ready", "True").isPresent() ? Phase.READY : Phase.NOT_READY;
        };
        return new PodInfo(new ObjectKey(object.namespace(), object.name()), object.uid(), owner,
                management(owner, metadata), node, phase, metadata.at("deletionTimestamp").isPresent(),
                Views.condition(status, "DisruptionTarget", "True").at("reason").text().equals("PreemptionByScheduler"),
                Assumption.of(metadata.at("annotations").at(Assumption.ANNOTATION).text()) == Assumption.UNCHANGED,
                phase == Phase.PENDING ? waiting(status) : "", requests(spec), Toleration.allOf(spec.at("tolerations")),
                object.labels(), node.isEmpty() ? placement(spec.tree(), status) : null);
    }

    /** Returns this pod in another phase, and with another reason for being pending. */
    public PodInfo with(Phase newPhase, String newWaiting) {
        return new PodInfo(key, uid, owner, management, node, newPhase, terminating, preempted, held, newWaiting,
                requests, tolerations, labels, placement);
    }

    /** Whether it is neither terminating nor terminated. */
    public boolean isActive() {
        return !terminating && phase != Phase.ENDED;
    }

    /** Whether its kubelet has reported why it cannot start. */
    public boolean isBlocked() {
        String reason = waiting.split(":", 2)[0];
        return CONFIGURATION_ERRORS.contains(reason) || FailureEvent.REASONS.contains(reason);
    }

    /** Whether a scheduler has rejected it, and it could run on a new node. */
    public boolean needsNode() {
        return isActive() && placement != null && placement.rejected && management != Management.NODE;
    }

    private static Management management(Workload owner, ObjectView metadata) {
        ObjectView annotations = metadata.at("annotations");
        if (owner.kind().equals("DaemonSet") || annotations.at("kubernetes.io/config.mirror").isPresent()) {
            return Management.NODE;
        }
        ObjectView reference = Workload.controllerReference(metadata);
        if (!reference.isPresent()) {
            return annotations.at(Imported.MISSING_OWNER).isPresent() ? Management.MISSING : Management.NONE;
        }
        return BUILTIN_VERSIONS.contains(reference.at("apiVersion").text()) && REPLICATING_KINDS.contains(owner.kind())
                ? Management.BUILTIN
                : Management.OPERATOR;
    }

    private static String waiting(ObjectView status) {
        for (String list : List.of("initContainerStatuses", "containerStatuses")) {
            for (ObjectView container : status.at(list)) {
                ObjectView waiting = container.at("state").at("waiting");
                String reason = waiting.at("reason").text();
                String message = CONFIGURATION_ERRORS.contains(reason) ? waiting.at("message").text() : "";
                if (!reason.isEmpty()) {
                    return message.isEmpty() ? reason : reason + ": " + POD_NAME.matcher(message).replaceFirst("(");
                }
            }
        }
        return Views.condition(status, "PodScheduled", "False").at("message").text();
    }

    /** Decodes only the fields of the spec that requests depend on. */
    private static Amounts requests(ObjectView spec) {
        ObjectNode part = copy(spec, List.of("resources", "overhead"));
        for (String list : List.of("initContainers", "containers")) {
            spec.at(list).forEach(container -> part.withArrayProperty(list)
                    .add(copy(container, List.of("resources", "restartPolicy"))));
        }
        Map<String, Quantity> requests = new HashMap<>(PodResources.requests(part));
        requests.put("pods", Quantity.of(1, Quantity.Format.DECIMAL_SI));
        return Amounts.of(requests);
    }

    private static ObjectNode copy(ObjectView object, List<String> fields) {
        ObjectNode copy = JsonNodes.FACTORY.objectNode();
        for (String field : fields) {
            ObjectView value = object.at(field);
            if (value.isPresent()) {
                copy.set(field, value.tree());
            }
        }
        return copy;
    }

    private static Placement placement(JsonNode spec, ObjectView status) {
        JsonNode apart = spec.path("affinity").path("podAntiAffinity").path(REQUIRED);
        boolean constrained = !apart.isEmpty() || !spec.path("affinity").path("podAffinity").path(REQUIRED).isEmpty()
                || spec.path("topologySpreadConstraints").findValuesAsString("whenUnsatisfiable")
                        .contains("DoNotSchedule")
                || spec.path("volumes").valueStream()
                        .anyMatch(one -> one.has("persistentVolumeClaim") || one.has("ephemeral"))
                || !spec.path("resourceClaims").isEmpty();
        return new Placement(NodeRequirement.of(spec), spec.path("schedulerName").asString(""),
                Views.condition(status, "PodScheduled", "False").at("reason").text().equals("Unschedulable"),
                constrained,
                !apart.isEmpty() || spec.path("containers").findValue("hostPort") != null);
    }
}
