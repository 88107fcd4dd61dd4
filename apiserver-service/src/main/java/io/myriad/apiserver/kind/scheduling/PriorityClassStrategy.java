package io.myriad.apiserver.kind.scheduling;

import java.util.Map;

import io.myriad.apiserver.kind.core.pod.PodSpecValidation;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;

/** The strategy of PriorityClasses. */
public final class PriorityClassStrategy {
    private static final long USER_PRIORITY_LIMIT = 1_000_000_000;
    private static final Map<String, Long> SYSTEM_PRIORITIES = Map.of("system-node-critical", 2_000_001_000L,
            "system-cluster-critical", 2_000_000_000L);

    private PriorityClassStrategy() {}

    public static Strategy create() {
        return DeclaredStrategy.plain()
                .defaults(object -> Defaults.optionalText(object, "preemptionPolicy", "PreemptLowerPriority"))
                // Upstream sets the generation to 1 and never increments it.
                .onCreate(object -> Defaults.object(object, "metadata").put("generation", 1)).createRules(check -> {
                    if (check.at("metadata").at("name").text().startsWith("system-")) {
                        systemPriority(check);
                    } else if (check.at("value").number() > USER_PRIORITY_LIMIT) {
                        check.at("value").forbidden("maximum allowed value of a user defined priority is "
                                + USER_PRIORITY_LIMIT);
                    }
                    PodSpecValidation.preemption(check.at("preemptionPolicy"));
                }).updateRules((check, old) -> {
                    if (check.at("value").number() != old.path("value").longValue(0)) {
                        check.at("value").forbidden("may not be changed in an update.");
                    }
                    check.at("preemptionPolicy").fresh().unchanged(old.path("preemptionPolicy"));
                });
    }

    /** Allows the prefix {@code system-} only for the built-in system priority classes. */
    private static void systemPriority(Check priority) {
        String name = priority.at("metadata").at("name").text();
        Long value = SYSTEM_PRIORITIES.get(name);
        String problem = value == null
                ? name + " is not a known system priority class"
                : priority.at("value").number() != value
                        ? "value of " + name + " PriorityClass must be " + value
                        : priority.at("globalDefault").isTrue()
                                ? "globalDefault of " + name + " PriorityClass must be false"
                                : "";
        if (!problem.isEmpty()) {
            priority.at("metadata").at("name").forbidden(
                    "priority class names with 'system-' prefix are reserved for system use only. error: " + problem);
        }
    }
}
