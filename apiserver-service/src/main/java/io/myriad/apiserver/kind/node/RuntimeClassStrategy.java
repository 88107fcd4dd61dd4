package io.myriad.apiserver.kind.node;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.core.pod.TolerationValidation;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.DeprecatedNodeLabels;
import io.myriad.apiserver.kind.validation.LabelValidation;
import io.myriad.apiserver.kind.validation.ResourceValidation;

/** The strategy of RuntimeClasses. */
public final class RuntimeClassStrategy {
    private RuntimeClassStrategy() {}

    public static Strategy create() {
        return DeclaredStrategy.plain().conditionalUpdates().rules(check -> {
            Check handler = check.at("handler");
            handler.required().named(Names::dns1123Label);
            // Upstream reports overhead errors under overhead.limits.
            Check overhead = check.at("overhead");
            ResourceValidation.amounts(overhead.at("limits").on(overhead.at("podFixed").value()));
            LabelValidation.labels(check.at("scheduling").at("nodeSelector"));
            Check tolerations = check.at("scheduling").at("tolerations");
            TolerationValidation.validate(tolerations);
            tolerations.unique("", one -> Stream.of("key", "operator", "value", "effect")
                    .map(field -> one.path(field).stringValue("")).collect(Collectors.joining("\n")));
        }).updateRules((check, old) -> check.at("handler").fresh().unchanged(old.path("handler")))
                .warns(RuntimeClassStrategy::selectorWarnings);
    }

    private static List<String> selectorWarnings(ObjectNode object) {
        return object.path("scheduling").path("nodeSelector").propertyNames().stream()
                .map(DeprecatedNodeLabels::text).filter(Objects::nonNull)
                .map(text -> "scheduling.nodeSelector: " + text).toList();
    }
}
