package io.myriad.apiserver.kind.apps;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.core.pod.PodSpecDefaults;
import io.myriad.apiserver.kind.core.pod.PodSpecValidation;
import io.myriad.apiserver.kind.core.pod.PodTemplateValidation;
import io.myriad.apiserver.kind.core.volume.ClaimValidation;
import io.myriad.apiserver.kind.core.volume.VolumeWarnings;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.NameRule;

/** The strategy of StatefulSets. */
public final class StatefulSetStrategy implements Strategy {
    private static final String[] IMMUTABLE = {"selector", "serviceName", "podManagementPolicy"};

    private final Features features;

    public StatefulSetStrategy(Features features) {
        this.features = features;
    }

    @Override
    public NameRule nameRule() {
        return NameRule.LABEL;
    }

    @Override
    public void applyDefaults(ObjectNode object) {
        ObjectNode spec = Defaults.object(object, "spec");
        PodSpecDefaults.ofTemplate(Defaults.object(spec, "template"));
        Defaults.text(spec, "podManagementPolicy", "OrderedReady");
        ObjectNode strategy = Defaults.object(spec, "updateStrategy");
        if (strategy.path("type").stringValue("").isEmpty()) {
            strategy.put("type", "RollingUpdate");
            // Without a type, default to a rolling update with partition 0.
            Defaults.object(strategy, "rollingUpdate");
        }
        if (strategy.path("type").stringValue("").equals("RollingUpdate")
                && strategy.path("rollingUpdate") instanceof ObjectNode rolling) {
            Defaults.number(rolling, "partition", 0);
            if (features.isEnabled(Feature.MAX_UNAVAILABLE_STATEFUL_SET)) {
                Defaults.number(rolling, "maxUnavailable", 1);
            }
        }
        ObjectNode retention = Defaults.object(spec, "persistentVolumeClaimRetentionPolicy");
        Defaults.text(retention, "whenDeleted", "Retain");
        Defaults.text(retention, "whenScaled", "Retain");
        Defaults.number(spec, "replicas", 1);
        Defaults.number(spec, "revisionHistoryLimit", 10);
        for (JsonNode template : spec.path("volumeClaimTemplates")) {
            if (template instanceof ObjectNode claim) {
                claim.put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
                Defaults.optionalText(Defaults.object(claim, "spec"), "volumeMode", "Filesystem");
                Defaults.amounts(claim.path("spec").path("resources"), "limits", "requests");
                Defaults.text(Defaults.object(claim, "status"), "phase", "Pending");
                Defaults.amounts(claim.path("status"), "capacity", "allocatedResources");
            }
        }
    }

    @Override
    public void prepareForCreate(ObjectNode object) {
        object.remove("status");
    }

    @Override
    public void prepareForUpdate(Target target, ObjectNode object, ObjectNode old) {
        Defaults.keep(object, old, target == Target.MAIN ? "status" : "spec");
    }

    @Override
    public List<FieldError> validateCreate(ObjectNode object) {
        List<FieldError> errors = new ArrayList<>();
        Check spec = Check.of(object, errors, features).at("spec");
        spec(spec);
        podSpec(spec);
        // Immutable fields are validated only on create.
        spec.at("serviceName").named(Names::dns1123Label);
        spec.at("volumeClaimTemplates").items(claim -> ClaimValidation.spec(claim.at("spec")));
        return errors;
    }

    private static void spec(Check spec) {
        Check policy = spec.at("podManagementPolicy");
        if (!List.of("OrderedReady", "Parallel").contains(policy.text())) {
            policy.invalid("must be 'OrderedReady' or 'Parallel'");
        }
        Check strategy = spec.at("updateStrategy");
        Check rolling = strategy.at("rollingUpdate");
        switch (strategy.at("type").text()) {
            case "OnDelete" -> {
                if (rolling.present()) {
                    rolling.invalid("only allowed for updateStrategy 'RollingUpdate'");
                }
            }
            case "RollingUpdate" -> {
                rolling.at("partition").min(0);
                Check unavailable = rolling.at("maxUnavailable");
                PodTemplateValidation.intOrPercent(unavailable, 100);
                if (unavailable.present() && PodTemplateValidation.isZero(unavailable)) {
                    unavailable.invalid("cannot be 0");
                }
            }
            default -> strategy.invalid("must be 'RollingUpdate' or 'OnDelete'");
        }
        Check retention = spec.at("persistentVolumeClaimRetentionPolicy");
        retention.at("whenDeleted").oneOf("Delete", "Retain");
        retention.at("whenScaled").oneOf("Delete", "Retain");
        spec.at("replicas").min(0);
        spec.at("minReadySeconds").min(0);
        spec.at("ordinals").at("start").min(0);
        PodTemplateValidation.selectorAndTemplate(spec, false, true);
        PodTemplateValidation.metadata(spec.at("template"));
        PodTemplateValidation.runsForever(spec.at("template"));
    }

    private static void podSpec(Check spec) {
        Set<String> claimed = new HashSet<>();
        spec.at("volumeClaimTemplates").items(claim -> {
            // Upstream validates the volumes generated from the claim templates.
            Check volume = spec.at("template").at("spec").at("volumes").item(0).on(claim.at("metadata").value());
            volume.at("name").required().named(Names::dns1123Label);
            volume.at("persistentVolumeClaim").at("claimName").on(volume.at("name").value()).required();
            claimed.add(volume.at("name").text());
        });
        PodSpecValidation.validate(spec.at("template").at("spec"), true, claimed);
    }

    private boolean hasValidPodSpec(ObjectNode stored) {
        List<FieldError> errors = new ArrayList<>();
        podSpec(Check.ofUpdate(stored, stored, errors, features).at("spec"));
        return errors.isEmpty();
    }

    @Override
    public List<FieldError> validateUpdate(Target target, ObjectNode object, ObjectNode old) {
        List<FieldError> errors = new ArrayList<>();
        if (target == Target.STATUS) {
            PodTemplateValidation.replicas(Check.of(object, errors, features).at("status"), old.path("status"),
                    "readyReplicas",
                    "currentReplicas", "updatedReplicas", "availableReplicas");
            return errors;
        }
        Check spec = Check.ofUpdate(object, old, errors, features).at("spec");
        spec(spec);
        // Ratcheting: as upstream, any pod spec may replace an invalid one.
        if (hasValidPodSpec(old)) {
            podSpec(spec);
        }
        int others = errors.size();
        for (String field : IMMUTABLE) {
            spec.at(field).fresh().unchanged(old.path("spec").path(field));
        }
        spec.at("volumeClaimTemplates").fresh().unchanged("[]PersistentVolumeClaim",
                old.path("spec").path("volumeClaimTemplates"));
        if (errors.size() > others && !features.isEnabled(Feature.IMMUTABLE_STATEFUL_SET_FIELDS)) {
            // Some operators recognize this text.
            errors.subList(others, errors.size()).clear();
            spec.fresh().forbidden(
                    "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy',"
                            + " 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden");
        }
        return errors;
    }

    @Override
    public boolean tracksGeneration() {
        return true;
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        List<String> texts = new ArrayList<>(
                PodTemplateValidation.templateWarnings(object, old, "spec", "template"));
        if (object.path("spec").path("revisionHistoryLimit").longValue(0) < 0) {
            texts.add("spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is"
                    + " recommended");
        }
        JsonNode claims = object.path("spec").path("volumeClaimTemplates");
        for (int i = 0; i < claims.size(); i++) {
            // Upstream's path has the Go name "Spec" on an update, and omits it on a create.
            texts.addAll(VolumeWarnings.fractions(
                    "spec.volumeClaimTemplates[" + i + "]" + (old == null ? "" : ".Spec") + ".resources",
                    claims.path(i).path("spec").path("resources"), "storage"));
        }
        return texts;
    }
}
