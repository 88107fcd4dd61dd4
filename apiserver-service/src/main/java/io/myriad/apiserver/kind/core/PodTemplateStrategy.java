package io.myriad.apiserver.kind.core;

import io.myriad.apiserver.kind.core.pod.PodSpecDefaults;
import io.myriad.apiserver.kind.core.pod.PodSpecValidation;
import io.myriad.apiserver.kind.core.pod.PodTemplateValidation;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;

/** The strategy of PodTemplates. */
public final class PodTemplateStrategy {
    private PodTemplateStrategy() {}

    public static Strategy create() {
        return DeclaredStrategy.plain().generation()
                .defaults(object -> PodSpecDefaults.ofTemplate(Defaults.object(object, "template")))
                .rules(check -> PodSpecValidation.validateTemplate(check.at("template")))
                .warnsOfChange((object, old) -> PodTemplateValidation.templateWarnings(object, old, "template"));
    }
}
