package io.myriad.apiserver.kind.apps;

import io.myriad.api.FieldError;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Strategy;

/** The strategy of ControllerRevisions. */
public final class ControllerRevisionStrategy {
    private ControllerRevisionStrategy() {}

    public static Strategy create() {
        return DeclaredStrategy.plain().rules(check -> check.at("revision").min(0)).createRules(check -> {
            if (!check.at("data").value().isObject()) {
                check.at("data").add(FieldError.required("data", "data must be a valid JSON object"));
            }
        }).updateRules((check, old) -> check.at("data").unchanged(old.path("data")));
    }
}
