package io.myriad.apiserver.kind.admissionregistration;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Names;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.ClientConfigValidation;
import io.myriad.apiserver.kind.validation.LabelValidation;
import io.myriad.cel.admission.ExpressionScope;

/** The strategies of mutating and validating webhook configurations. */
public final class WebhookStrategies {
    private WebhookStrategies() {}

    public static Strategy webhooks(boolean mutating, Features features) {
        return DeclaredStrategy.plain().generation().conditionalUpdates().defaults(object -> {
            for (JsonNode hook : object.path("webhooks")) {
                if (hook instanceof ObjectNode webhook) {
                    webhookDefaults(webhook, mutating);
                }
            }
        }).rules(check -> {
            Check hooks = check.at("webhooks");
            hooks.items(hook -> webhook(hook, mutating));
            hooks.uniqueBy("name");
        }).createRules(MatchValidation::name)
                .warns(configuration -> Stream.concat(MatchValidation.nameWarnings(configuration, features).stream(),
                        features.isEnabled(Feature.EXCLUDE_ADMISSION_WEBHOOK_VIRTUAL_RESOURCES)
                                ? rulesWithoutEffect(configuration).stream()
                                : Stream.empty())
                        .toList());
    }

    private static List<String> rulesWithoutEffect(ObjectNode configuration) {
        List<String> warnings = new ArrayList<>();
        JsonNode hooks = configuration.path("webhooks");
        for (int i = 0; i < hooks.size(); i++) {
            for (int j = 0; j < hooks.get(i).path("rules").size(); j++) {
                String rule = "webhooks[" + i + "].rules[" + j + "]: ";
                MatchValidation.reviews(hooks.get(i).path("rules").get(j)).forEach(resource -> warnings.add(
                        rule + resource + " is excluded from admission webhooks; this rule will have no effect"));
            }
        }
        return warnings;
    }

    private static void webhookDefaults(ObjectNode webhook, boolean mutating) {
        Defaults.optionalText(webhook, "failurePolicy", "Fail");
        Defaults.optionalText(webhook, "matchPolicy", "Equivalent");
        Defaults.object(webhook, "namespaceSelector");
        Defaults.object(webhook, "objectSelector");
        Defaults.number(webhook, "timeoutSeconds", 10);
        if (mutating) {
            Defaults.optionalText(webhook, "reinvocationPolicy", "Never");
        }
        MatchValidation.scopes(webhook.path("rules"));
        if (webhook.path("clientConfig").path("service") instanceof ObjectNode service) {
            Defaults.number(service, "port", 443);
        }
    }

    private static void webhook(Check hook, boolean mutating) {
        Check name = hook.at("name").required();
        if (!name.empty()) {
            name.named(Names::dns1123Subdomain);
            if (name.passed() && name.text().split("\\.").length < 3) {
                name.invalid("should be a domain with at least three segments separated by dots");
            }
        }
        Check versions = hook.at("admissionReviewVersions");
        if (versions.empty()) {
            versions.required("must specify one of v1, v1beta1");
        } else if (versions.value().valueStream().noneMatch(
                version -> Set.of("v1", "v1beta1").contains(version.stringValue("")))) {
            versions.invalid("must include at least one of v1, v1beta1");
        }
        hook.at("failurePolicy").oneOfWhenPresent("Fail", "Ignore");
        hook.at("matchPolicy").oneOfWhenPresent("Equivalent", "Exact");
        hook.at("sideEffects").required().oneOf("None", "NoneOnDryRun");
        hook.at("timeoutSeconds").range(1, 30);
        if (mutating) {
            hook.at("reinvocationPolicy").oneOf("IfNeeded", "Never");
        }
        LabelValidation.selector(hook.at("namespaceSelector"));
        LabelValidation.selector(hook.at("objectSelector"));
        hook.at("rules").items(MatchValidation::rule);
        Check client = hook.at("clientConfig");
        ClientConfigValidation.check(client.path(), client.value())
                .forEach(error -> client.fresh().add(error));
        MatchValidation.conditions(hook.at("matchConditions"), ExpressionScope.ofWrite(false));
    }
}
