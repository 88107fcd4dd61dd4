package io.myriad.apiserver.kind.core.pod;

import java.lang.annotation.Target;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Timestamps;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.AddressWarnings;
import io.myriad.apiserver.kind.validation.Check;

/** The strategy of pods. */
public final class PodStrategy implements Strategy {
    private static final long DEFAULT_GRACE_SECONDS = 30;
    private static final List<String> CONTAINER_STATUSES = List.of("containerStatuses", "initContainerStatuses",
            "ephemeralContainerStatuses");

    private final InstantSource clock;
    private final Features features;
    private final ValidSpecs validSpecs = new ValidSpecs();

    public PodStrategy(InstantSource clock, Features features) {
        this.features = features;
        this.clock = clock;
    }

    @Override
    public void applyDefaults(ObjectNode pod) {
        ObjectNode spec = Defaults.object(pod, "spec");
        PodSpecDefaults.apply(spec);
        PodSpecDefaults.ofPod(spec);
        if (!features.isEnabled(Feature.POD_LEVEL_RESOURCES_FIX_DEFAULTING)) {
            PodLevelResources.defaultFromLimits(spec);
        }
        if (pod.path("status") instanceof ObjectNode status) {
            addresses(status);
            amounts(status);
            CONTAINER_STATUSES.forEach(list -> status.path(list).forEach(PodStrategy::amounts));
        }
    }

    /** Rounds the quantities in the status of a pod or container. */
    private static void amounts(JsonNode status) {
        Defaults.amounts(status, "allocatedResources");
        Defaults.amounts(status.path("resources"), "limits", "requests");
    }

    @Override
    public boolean statusStandsAlone() {
        return true;
    }

    /** Synchronizes {@code podIP} and {@code podIPs}. The former wins, for clients that only know that field. */
    private static void addresses(ObjectNode status) {
        String older = status.path("podIP").stringValue("");
        String newer = status.path("podIPs").path(0).path("ip").stringValue("");
        if (!older.isEmpty() && !older.equals(newer)) {
            status.putArray("podIPs").addObject().put("ip", older);
        } else if (older.isEmpty() && !newer.isEmpty()) {
            status.put("podIP", newer);
        }
    }

    @Override
    public void prepareForCreate(ObjectNode pod) {
        LabelKeys.select(pod);
        AppArmorProfiles.fromAnnotations(pod);
        if (features.isEnabled(Feature.POD_LEVEL_RESOURCES_FIX_DEFAULTING)) {
            PodLevelResources.complete(pod.path("spec"));
        }
        ObjectNode status = pod.putObject("status");
        status.put("phase", "Pending");
        status.put("qosClass", QualityOfService.of(pod.path("spec"), features));
        if (!pod.path("spec").path("schedulingGates").isEmpty()) {
            status.putArray("conditions").addObject().put("lastProbeTime", (String) null)
                    .put("lastTransitionTime", Timestamps.format(clock.instant()))
                    .put("message", "Scheduling is blocked due to non-empty scheduling gates")
                    .put("reason", "SchedulingGated").put("status", "False").put("type", "PodScheduled");
        }
    }

    @Override
    public void prepareForUpdate(Target target, ObjectNode pod, ObjectNode old) {
        switch (target) {
            case MAIN -> {
                Defaults.keep(pod, old, "status");
                // Older clients drop pod-level resources, which they do not know.
                if (!pod.path("spec").hasNonNull("resources")
                        && features.isEnabled(Feature.POD_LEVEL_RESOURCES_FIX_DEFAULTING)) {
                    Defaults.keep(Defaults.object(pod, "spec"), old.path("spec"), "resources");
                }
            }
            case STATUS -> {
                Defaults.keep(pod, old, "spec");
                keepMetadata(pod, old);
                if (pod.path("status").path("qosClass").stringValue("").isEmpty()) {
                    Defaults.keep(Defaults.object(pod, "status"), old.path("status"), "qosClass");
                }
                ObjectNode status = Defaults.object(pod, "status");
                keepGenerations(status, old.path("status"));
                // Preserve these fields too if an older client drops them.
                for (String field : List.of("resourceClaimStatuses", "extendedResourceClaimStatus")) {
                    if (!status.hasNonNull(field) && features.isEnabled(Feature.PRESERVED_CLAIM_STATUSES)) {
                        Defaults.keep(status, old.path("status"), field);
                    }
                }
            }
        }
    }

    /** Preserves {@code observedGeneration} of the status and its conditions, which old kubelets drop. */
    private static void keepGenerations(ObjectNode status, JsonNode old) {
        keepGeneration(status, old);
        Map<String, Iterator<JsonNode>> before = new HashMap<>();
        for (JsonNode condition : status.path("conditions")) {
            String type = condition.path("type").stringValue("");
            Iterator<JsonNode> same = before.computeIfAbsent(type, any -> old.path("conditions").valueStream()
                    .filter(one -> one.path("type").stringValue("").equals(type)).iterator());
            if (same.hasNext() && condition instanceof ObjectNode now) {
                keepGeneration(now, same.next());
            }
        }
    }

    private static void keepGeneration(ObjectNode status, JsonNode old) {
        if (status.path("observedGeneration").longValue(0) == 0 && old.has("observedGeneration")) {
            status.set("observedGeneration", old.get("observedGeneration"));
        }
    }

    /** Prevents a status update from changing the deletion timestamp or the owner references. */
    private static void keepMetadata(ObjectNode pod, ObjectNode old) {
        if (pod.path("metadata") instanceof ObjectNode metadata) {
            Defaults.keep(metadata, old.path("metadata"), "deletionTimestamp");
            Defaults.keep(metadata, old.path("metadata"), "ownerReferences");
        }
    }

    @Override
    public Set<String> resetFields(Target target) {
        return target == Target.MAIN
                ? Set.of("status")
                : Set.of("spec", "metadata.deletionTimestamp", "metadata.ownerReferences");
    }

    @Override
    public List<FieldError> validateCreate(ObjectNode pod) {
        List<FieldError> errors = new ArrayList<>();
        Check root = Check.of(pod, errors, features);
        Check spec = root.at("spec");
        validSpecs.validate(pod.path("metadata").path("generateName").stringValue(""), spec);
        Check annotations = root.at("metadata").at("annotations");
        PodAnnotationValidation.validate(annotations, spec.value());
        PodAnnotationValidation.matchFields(annotations.value(), spec);
        if (!spec.at("ephemeralContainers").empty()) {
            spec.at("ephemeralContainers").forbidden("cannot be set on create");
        }
        if (!spec.at("schedulingGates").empty() && !spec.at("nodeName").empty()) {
            spec.at("nodeName").forbidden("cannot be set until all schedulingGates have been cleared");
        }
        return errors;
    }

    @Override
    public List<String> warnings(ObjectNode pod, @Nullable ObjectNode old) {
        // No warnings on updates: pods are updated by controllers, whose warnings users do not see.
        if (old != null) {
            return List.of();
        }
        List<String> texts = new ArrayList<>(PodWarnings.ofMetadata(pod));
        texts.addAll(validSpecs.warnings(pod.path("metadata").path("generateName").stringValue(""), pod.path("spec")));
        return texts;
    }

    @Override
    public List<String> statusWarnings(ObjectNode pod) {
        List<String> texts = AddressWarnings.ofAddresses("status.podIPs", pod.path("status").path("podIPs"));
        texts.addAll(AddressWarnings.ofAddresses("status.hostIPs", pod.path("status").path("hostIPs")));
        return texts;
    }

    @Override
    public List<FieldError> validateUpdate(Target target, ObjectNode pod, ObjectNode old) {
        List<FieldError> errors = new ArrayList<>();
        Check root = Check.ofUpdate(pod, old, errors, features);
        Check annotations = root.at("metadata").at("annotations");
        PodAnnotationValidation.unchanged(annotations, old.path("metadata").path("annotations"));
        PodAnnotationValidation.validate(annotations, pod.path("spec"));
        if (target == Target.STATUS) {
            PodStatusValidation.validate(root.at("status"), pod, old);
            return errors;
        }
        PodSpecValidation.validate(root.at("spec"), false);
        PodUpdateValidation.validate(root.at("spec"), old.path("spec"));
        return errors;
    }

    @Override
    public boolean tracksGeneration() {
        return true;
    }

    @Override
    public long gracePeriodSeconds(ObjectNode pod, @Nullable Long requested) {
        String phase = pod.path("status").path("phase").stringValue("");
        // An unscheduled or terminated pod has no running containers, so it is deleted immediately.
        if (pod.path("spec").path("nodeName").stringValue("").isEmpty() || phase.equals("Failed")
                || phase.equals("Succeeded")) {
            return 0;
        }
        long period = requested != null
                ? requested
                : pod.path("spec").path("terminationGracePeriodSeconds").longValue(DEFAULT_GRACE_SECONDS);
        return period < 0 ? 1 : period;
    }

    @Override
    public Map<String, List<String>> selectableFields() {
        return Map.of("spec.nodeName", List.of("spec", "nodeName"), "spec.restartPolicy",
                List.of("spec", "restartPolicy"), "spec.schedulerName", List.of("spec", "schedulerName"),
                "spec.serviceAccountName", List.of("spec", "serviceAccountName"), "spec.hostNetwork",
                List.of("spec", "hostNetwork"), "status.phase", List.of("status", "phase"), "status.podIP",
                List.of("status", "podIP"), "status.podIPs", List.of("status", "podIPs"), "status.nominatedNodeName",
                List.of("status", "nominatedNodeName"));
    }
}
