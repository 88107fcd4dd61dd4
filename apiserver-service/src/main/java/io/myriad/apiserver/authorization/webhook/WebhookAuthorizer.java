package io.myriad.apiserver.authorization.webhook;

import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

import io.micrometer.core.instrument.MeterRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.client.ReviewCache;
import io.myriad.apiserver.client.ReviewWebhook;
import io.myriad.cel.CostBudget;
import io.myriad.cel.admission.AdmissionExpression;
import io.myriad.process.LogMarkers;

/** Authorizes requests with SubjectAccessReviews. A call that fails never allows a request. */
public final class WebhookAuthorizer implements Authorizer {
    private static final Logger log = LoggerFactory.getLogger(WebhookAuthorizer.class);
    private static final Decision NO_OPINION = new Decision(false, "", "");

    private final String name;
    private final WebhookSettings settings;
    private final ReviewWebhook webhook;
    private final ReviewCache cache;
    private final MeterRegistry metrics;

    /** @throws IOException if the kubeconfig file is unusable */
    public WebhookAuthorizer(String name, WebhookSettings settings, InstantSource clock, MeterRegistry metrics)
            throws IOException {
        this.name = name;
        this.settings = settings;
        this.webhook = new ReviewWebhook(settings.kubeconfig(),
                new GroupVersionKind("authorization.k8s.io", settings.version(), "SubjectAccessReview"),
                settings.timeout());
        this.cache = new ReviewCache(clock);
        this.metrics = metrics;
    }

    @Override
    public Decision authorize(Attributes attributes) {
        ObjectNode spec = AccessReviewSpec.of(attributes);
        try {
            return matches(spec) ? decision(status(AccessReviewSpec.toSent(spec, settings.version()))) : NO_OPINION;
        } catch (IOException | IllegalStateException e) {
            log.warn(LogMarkers.MAY_FLOOD, "Failed to call the authorization webhook {}: {}", name, e.getMessage());
            return new Decision(false, settings.deniesOnFailure(), "", String.valueOf(e.getMessage()));
        }
    }

    /** @throws IllegalStateException if a match condition fails to evaluate, and none is false */
    private boolean matches(ObjectNode spec) {
        Map<String, Object> variables = Map.of("request", AdmissionExpression.value(spec));
        CostBudget budget = CostBudget.ofMatchConditions();
        IllegalStateException failure = null;
        for (AdmissionExpression condition : settings.conditions()) {
            try {
                if (!condition.holds(variables, budget)) {
                    return false;
                }
            } catch (IllegalStateException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw new IllegalStateException("cel evaluation error: " + failure.getMessage(), failure);
        }
        return true;
    }

    private JsonNode status(ObjectNode spec) throws IOException {
        JsonNode status = cache.get(spec);
        if (status == null) {
            status = call(spec);
            cache.put(spec, status,
                    status.path("allowed").booleanValue(false) ? settings.authorizedTtl() : settings.unauthorizedTtl());
        }
        return status;
    }

    private JsonNode call(ObjectNode spec) throws IOException {
        String result = "success";
        try {
            return webhook.review(spec);
        } catch (IOException e) {
            result = e instanceof HttpTimeoutException ? "timeout" : "error";
            if (!settings.deniesOnFailure()) {
                metrics.counter("apiserver_authorization_webhook_evaluations_fail_open_total", "name", name, "result",
                        result).increment();
            }
            throw e;
        } finally {
            metrics.counter("apiserver_authorization_webhook_evaluations_total", "name", name, "result", result)
                    .increment();
        }
    }

    private static Decision decision(JsonNode status) {
        boolean allowed = status.path("allowed").booleanValue(false);
        boolean denied = status.path("denied").booleanValue(false);
        return new Decision(allowed && !denied, denied, status.path("reason").stringValue(""),
                allowed && denied ? "webhook subject access review returned both allow and deny response" : "");
    }

    @Override
    public List<Rule> rulesFor(User user, String namespace) {
        return List.of();
    }

    @Override
    public String rulesError(User user) {
        return "webhook authorizer does not support user rule resolution";
    }
}
