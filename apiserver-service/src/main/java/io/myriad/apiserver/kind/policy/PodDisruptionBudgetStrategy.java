package io.myriad.apiserver.kind.policy;

import io.myriad.apiserver.kind.core.pod.PodTemplateValidation;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.ConditionValidation;
import io.myriad.apiserver.kind.validation.LabelValidation;
import io.myriad.apiserver.kind.validation.NameRule;

/** The strategy of PodDisruptionBudgets. */
public final class PodDisruptionBudgetStrategy {
    private PodDisruptionBudgetStrategy() {}

    public static Strategy create() {
        return DeclaredStrategy.withStatus().generation().conditionalUpdates().named(NameRule.PATH_SEGMENT)
                .rules(check -> {
                    Check spec = check.at("spec");
                    if (spec.at("minAvailable").present() && spec.at("maxUnavailable").present()) {
                        spec.invalid("minAvailable and maxUnavailable cannot be both set");
                    }
                    PodTemplateValidation.intOrPercent(spec.at("minAvailable"), 100);
                    PodTemplateValidation.intOrPercent(spec.at("maxUnavailable"), 100);
                    LabelValidation.selector(spec.at("selector"));
                    spec.at("unhealthyPodEvictionPolicy").oneOfWhenPresent("AlwaysAllow", "IfHealthyBudget");
                }).statusRules((check, old) -> {
                    ConditionValidation.validate(check.at("status").at("conditions"));
                    for (String field : new String[]{"disruptionsAllowed", "currentHealthy", "desiredHealthy",
                            "expectedPods"}) {
                        check.at("status").at(field).min(0);
                    }
                });
    }
}
