package io.myriad.apiserver.kind.storagemigration;

import java.util.List;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.ConditionValidation;

/** The strategy of StorageVersionMigrations. */
public final class StorageVersionMigrationStrategy {
    private static final List<String> ENDS = List.of("Succeeded", "Failed");

    private StorageVersionMigrationStrategy() {}

    public static Strategy create() {
        return DeclaredStrategy.withStatus().statusKeepsMetadata().conditionalUpdates().rules(check -> {
            Check resource = check.at("spec").at("resource");
            resource.at("resource").required("resource is required to be set").joined(Names::dns1035Label, ",");
            resource.at("group").joined(Names::dns1123Subdomain, ",");
        }).updateRules((check, old) -> check.at("spec").unchanged(old.path("spec"))).statusRules((check, old) -> {
            Check status = check.at("status");
            Check version = status.at("resourceVersion");
            version.named(text -> text.matches("[1-9][0-9]*") ? List.of() : List.of("must be a resource version"));
            if (!old.path("status").path("resourceVersion").stringValue("").isEmpty()) {
                version.fresh().unchanged(old.path("status").path("resourceVersion"));
            }
            Check conditions = status.at("conditions");
            ConditionValidation.validate(conditions);
            if (ENDS.stream().allMatch(end -> isTrue(status.value(), end))) {
                conditions.fresh().invalid("Both success and failed conditions cannot be true at the same time");
            }
            for (String end : ENDS) {
                if (isTrue(old.path("status"), end) && !isTrue(status.value(), end)) {
                    conditions.fresh().invalid(end + " condition cannot be set to false once it is true");
                }
            }
        });
    }

    private static boolean isTrue(JsonNode status, String type) {
        return status.path("conditions").valueStream()
                .anyMatch(condition -> condition.path("type").stringValue("").equals(type)
                        && condition.path("status").stringValue("").equals("True"));
    }
}
