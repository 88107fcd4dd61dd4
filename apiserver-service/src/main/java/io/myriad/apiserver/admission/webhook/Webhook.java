package io.myriad.apiserver.admission.webhook;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;

import io.myriad.apiserver.client.Endpoint;

/**
 * A webhook from a webhook configuration.
 *
 * @param configuration the configuration's name, which determines the call order
 * @param name the webhook's name
 * @param constraints its rules and selectors
 * @param conditions its match conditions
 * @param ignoresFailure whether the {@code failurePolicy} is {@code Ignore}
 * @param timeoutSeconds the timeout of a call
 * @param reviewVersion the negotiated version of AdmissionReview
 * @param reinvokeIfNeeded whether the {@code reinvocationPolicy} is {@code IfNeeded}; mutating webhooks only
 * @param client the endpoint from its {@code clientConfig}
 */
public record Webhook(String configuration, String name, MatchConstraints constraints,
        MatchConditions conditions, boolean ignoresFailure,
        int timeoutSeconds, String reviewVersion, boolean reinvokeIfNeeded, Endpoint client) {
    private static final int DEFAULT_TIMEOUT_SECONDS = 10;

    /** Parses the webhooks of a webhook configuration, in order. */
    public static List<Webhook> of(JsonNode configuration) {
        List<Webhook> webhooks = new ArrayList<>();
        for (JsonNode hook : configuration.path("webhooks")) {
            webhooks.add(parse(configuration.path("metadata").path("name").asString(""), hook));
        }
        return List.copyOf(webhooks);
    }

    private static Webhook parse(String configuration, JsonNode hook) {
        String version = "v1";
        for (JsonNode offered : hook.path("admissionReviewVersions")) {
            if (offered.asString("").equals("v1") || offered.asString("").equals("v1beta1")) {
                version = offered.asString("");
                break;
            }
        }
        return new Webhook(configuration, hook.path("name").asString(""), new MatchConstraints(MatchConstraints.rules(
                hook.path("rules")), List.of(), MatchConstraints.equivalent(hook),
                MatchConstraints.selector(hook.path("namespaceSelector")),
                MatchConstraints.selector(hook.path("objectSelector"))),
                MatchConditions.of(hook.path("matchConditions")),
                hook.path("failurePolicy").asString("Fail").equals("Ignore"),
                hook.path("timeoutSeconds").intValue(DEFAULT_TIMEOUT_SECONDS), version,
                hook.path("reinvocationPolicy").asString("Never").equals("IfNeeded"),
                Endpoint.of(hook.path("clientConfig")));
    }
}
