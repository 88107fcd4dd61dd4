package io.myriad.apiserver.kind.core;

import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.core.pod.PodSpecDefaults;
import io.myriad.apiserver.kind.core.pod.PodTemplateValidation;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.NameRule;

/** The strategy of ReplicationControllers. */
public final class ReplicationControllerStrategy {
    private ReplicationControllerStrategy() {}

    /**
     * Defaults a workload's labels to those of its pod template. As upstream, both share one map, so the workload also
     * gets the labels generated for its selector.
     */
    public static Strategy create(Features features) {
        return DeclaredStrategy.withStatus().generation().named(NameRule.finalSubdomain(features)).defaults(object -> {
            ObjectNode spec = Defaults.object(object, "spec");
            PodSpecDefaults.ofTemplate(spec.path("template"));
            Defaults.number(spec, "replicas", 1);
            JsonNode labels = spec.path("template").path("metadata").path("labels");
            if (!labels.isEmpty()) {
                if (spec.path("selector").isEmpty()) {
                    spec.set("selector", labels.deepCopy());
                }
                PodTemplateValidation.labelAsPods(object, labels);
            }
        }).rules(check -> {
            Check spec = check.at("spec");
            spec.at("replicas").min(0);
            spec.at("minReadySeconds").min(0);
            spec.at("selector").required();
            Check template = spec.at("template");
            if (!template.present()) {
                template.required();
                return;
            }
            Check labels = template.at("metadata").at("labels");
            boolean matches = spec.at("selector").value().propertyStream()
                    .allMatch(entry -> entry.getValue().equals(labels.key(entry.getKey()).value()));
            if (!matches) {
                labels.invalid("`selector` does not match template `labels`");
            }
            PodTemplateValidation.replacedPods(template);
        }).warnsOfChange(PodTemplateValidation::warnings)
                .statusRules((check, old) -> PodTemplateValidation.replicas(check.at("status"), old.path("status"),
                        "fullyLabeledReplicas", "readyReplicas", "availableReplicas"))
                .selectable(Map.of("status.replicas", List.of("status", "replicas")));
    }
}
