package io.myriad.apiserver.kind.apps;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.core.pod.PodSpecDefaults;
import io.myriad.apiserver.kind.core.pod.PodTemplateValidation;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;

/** The strategy of Deployments. */
public final class DeploymentStrategy implements Strategy {
    private final Features features;

    public DeploymentStrategy(Features features) {
        this.features = features;
    }

    @Override
    public void applyDefaults(ObjectNode deployment) {
        ObjectNode spec = Defaults.object(deployment, "spec");
        PodSpecDefaults.ofTemplate(Defaults.object(spec, "template"));
        Defaults.number(spec, "replicas", 1);
        ObjectNode strategy = Defaults.object(spec, "strategy");
        Defaults.text(strategy, "type", "RollingUpdate");
        if (strategy.path("type").stringValue("").equals("RollingUpdate")) {
            ObjectNode rolling = Defaults.object(strategy, "rollingUpdate");
            Defaults.optionalText(rolling, "maxUnavailable", "25%");
            Defaults.optionalText(rolling, "maxSurge", "25%");
        }
        Defaults.number(spec, "revisionHistoryLimit", 10);
        Defaults.number(spec, "progressDeadlineSeconds", 600);
    }

    @Override
    public void prepareForCreate(ObjectNode deployment) {
        deployment.remove("status");
    }

    @Override
    public void prepareForUpdate(Target target, ObjectNode deployment, ObjectNode old) {
        switch (target) {
            case MAIN -> {
                Defaults.keep(deployment, old, "status");
                // Annotation changes also increment the generation, because they are copied to the ReplicaSets.
                JsonNode before = old.path("metadata");
                if (deployment.path("metadata") instanceof ObjectNode metadata
                        && !metadata.path("annotations").equals(before.path("annotations"))) {
                    metadata.put("generation", before.path("generation").longValue(0) + 1);
                }
            }
            case STATUS -> {
                Defaults.keep(deployment, old, "spec");
                if (deployment.path("metadata") instanceof ObjectNode metadata) {
                    Defaults.keep(metadata, old.path("metadata"), "labels");
                }
            }
        }
    }

    @Override
    public Set<String> resetFields(Target target) {
        return target == Target.MAIN
                ? Set.of("status")
                : Set.of("spec", "metadata.labels");
    }

    @Override
    public List<FieldError> validateCreate(ObjectNode deployment) {
        List<FieldError> errors = new ArrayList<>();
        spec(Check.of(deployment, errors, features).at("spec"));
        return errors;
    }

    @Override
    public List<FieldError> validateUpdate(Target target, ObjectNode deployment, ObjectNode old) {
        if (target == Target.STATUS) {
            return status(deployment, old);
        }
        List<FieldError> errors = new ArrayList<>();
        Check spec = Check.ofUpdate(deployment, old, errors, features).at("spec");
        spec(spec);
        spec.at("selector").unchanged(old.path("spec").path("selector"));
        return errors;
    }

    private static List<FieldError> status(ObjectNode deployment, ObjectNode old) {
        List<FieldError> errors = new ArrayList<>();
        PodTemplateValidation.replicas(Check.of(deployment, errors).at("status"), old.path("status"), "updatedReplicas",
                "readyReplicas", "availableReplicas");
        return errors;
    }

    private static void spec(Check spec) {
        spec.at("replicas").min(0);
        PodTemplateValidation.selectorAndTemplate(spec, false, true);
        PodTemplateValidation.replacedPods(spec.at("template"));
        Check strategy = spec.at("strategy");
        Check rolling = strategy.at("rollingUpdate");
        switch (strategy.at("type").text()) {
            case "Recreate" -> {
                if (rolling.present()) {
                    rolling.forbidden("may not be specified when strategy `type` is 'Recreate'");
                }
            }
            case "RollingUpdate" -> {
                PodTemplateValidation.intOrPercent(rolling.at("maxUnavailable"), 100);
                PodTemplateValidation.intOrPercent(rolling.at("maxSurge"), 0);
                if (PodTemplateValidation.isZero(rolling.at("maxUnavailable"))
                        && PodTemplateValidation.isZero(rolling.at("maxSurge"))) {
                    rolling.at("maxUnavailable").invalid("may not be 0 when `maxSurge` is 0");
                }
            }
            default -> strategy.add(FieldError.notSupported(strategy.path(), strategy.at("type").text(),
                    List.of("Recreate", "RollingUpdate")));
        }
        spec.at("minReadySeconds").min(0);
        spec.at("revisionHistoryLimit").min(0);
        Check deadline = spec.at("progressDeadlineSeconds").min(0);
        if (deadline.present() && deadline.number() <= spec.at("minReadySeconds").number()) {
            deadline.fresh().invalid("must be greater than minReadySeconds");
        }
    }

    @Override
    public boolean tracksGeneration() {
        return true;
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return PodTemplateValidation.warnings(object, old);
    }
}
