package io.myriad.apiserver.kind;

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
                    PodTemplateRules.intOrPercent(spec.at("minAvailable"), 100);
                    PodTemplateRules.intOrPercent(spec.at("maxUnavailable"), 100);
                    MetadataRules.selector(spec.at("selector"));
                    spec.at("unhealthyPodEvictionPolicy").oneOfWhenPresent("AlwaysAllow", "IfHealthyBudget");
                }).statusRules((check, old) -> {
                    ConditionRules.validate(check.at("status").at("conditions"));
                    for (String field : new String[]{"disruptionsAllowed", "currentHealthy", "desiredHealthy",
                            "expectedPods"}) {
                        check.at("status").at(field).min(0);
                    }
                });
    }
}
