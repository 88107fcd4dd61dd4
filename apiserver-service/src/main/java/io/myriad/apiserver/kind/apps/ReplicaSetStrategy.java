package io.myriad.apiserver.kind.apps;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.core.pod.PodSpecDefaults;
import io.myriad.apiserver.kind.core.pod.PodTemplateValidation;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;

/** The strategy of ReplicaSets. */
public final class ReplicaSetStrategy implements Strategy {
    private final Features features;

    public ReplicaSetStrategy(Features features) {
        this.features = features;
    }

    @Override
    public void applyDefaults(ObjectNode object) {
        ObjectNode spec = Defaults.object(object, "spec");
        PodSpecDefaults.ofTemplate(Defaults.object(spec, "template"));
        Defaults.number(spec, "replicas", 1);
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
        spec(Check.of(object, errors, features).at("spec"));
        return errors;
    }

    private static void spec(Check spec) {
        spec.at("replicas").min(0);
        spec.at("minReadySeconds").min(0);
        PodTemplateValidation.selectorAndTemplate(spec, false, true);
        PodTemplateValidation.replacedPods(spec.at("template"));
    }

    @Override
    public List<FieldError> validateUpdate(Target target, ObjectNode object, ObjectNode old) {
        if (target == Target.STATUS) {
            List<FieldError> errors = new ArrayList<>();
            PodTemplateValidation.replicas(Check.of(object, errors, features).at("status"), old.path("status"),
                    "fullyLabeledReplicas",
                    "readyReplicas", "availableReplicas");
            return errors;
        }
        List<FieldError> errors = new ArrayList<>();
        Check spec = Check.ofUpdate(object, old, errors, features).at("spec");
        spec(spec);
        spec.at("selector").unchanged(old.path("spec").path("selector"));
        return errors;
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
