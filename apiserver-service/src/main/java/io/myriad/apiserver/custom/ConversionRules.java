package io.myriad.apiserver.custom;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import tools.jackson.databind.JsonNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.validation.ClientConfigValidation;

/** Validates the conversion strategy of a CustomResourceDefinition. */
final class ConversionRules {
    private static final String AT = "spec.conversion.";
    private static final Set<String> KNOWN_REVIEWS = Set.of("v1", "v1beta1");

    private final JsonNode conversion;
    private final boolean anyBundle;
    private final List<FieldError> errors;

    /** @param anyBundle whether an invalid {@code caBundle} is tolerated */
    ConversionRules(JsonNode conversion, boolean anyBundle, List<FieldError> errors) {
        this.conversion = conversion;
        this.anyBundle = anyBundle;
        this.errors = errors;
    }

    void check() {
        if (!conversion.isObject()) {
            return;
        }
        String strategy = conversion.path("strategy").stringValue("");
        JsonNode client = conversion.path("webhook").path("clientConfig");
        JsonNode versions = conversion.path("webhook").path("conversionReviewVersions");
        switch (strategy) {
            case "" -> errors.add(FieldError.required(AT + "strategy", ""));
            case "Webhook" -> {
                checkClient(client);
                checkReviewVersions(versions);
            }
            case "None" -> {}
            default -> errors.add(FieldError.notSupported(AT + "strategy", strategy, List.of("None", "Webhook")));
        }
        if (!strategy.equals("Webhook")) {
            if (client.isObject()) {
                errors.add(FieldError.forbidden(AT + "webhookClientConfig",
                        "should not be set when strategy is not set to Webhook"));
            }
            if (!versions.isEmpty()) {
                errors.add(FieldError.forbidden(AT + "conversionReviewVersions",
                        "should not be set when strategy is not set to Webhook"));
            }
        }
    }

    private void checkClient(JsonNode client) {
        if (!client.isObject()) {
            errors.add(FieldError.required(AT + "webhookClientConfig", "required when strategy is set to Webhook"));
            return;
        }
        errors.addAll(ClientConfigValidation.check(AT + "webhookClientConfig", client));
        if (!anyBundle && !ClientConfigValidation.isBundle(client)) {
            errors.add(FieldError.invalid(AT + "webhookClientConfig.caBundle", client.path("caBundle").asString(""),
                    "unable to load root certificates: unable to parse bytes as PEM block"));
        }
    }

    private void checkReviewVersions(JsonNode versions) {
        String at = AT + "conversionReviewVersions";
        if (versions.isEmpty()) {
            errors.add(FieldError.required(at, ""));
            return;
        }
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < versions.size(); i++) {
            String version = versions.get(i).stringValue("");
            String place = at + "[" + i + "]";
            if (!seen.add(version)) {
                errors.add(FieldError.invalid(place, version, "duplicate version"));
            } else {
                Names.dns1035Label(version)
                        .forEach(problem -> errors.add(FieldError.invalid(place, version, problem)));
            }
        }
        if (seen.stream().noneMatch(KNOWN_REVIEWS::contains)) {
            errors.add(FieldError.invalid(at, versions, "must include at least one of v1, v1beta1"));
        }
    }
}
