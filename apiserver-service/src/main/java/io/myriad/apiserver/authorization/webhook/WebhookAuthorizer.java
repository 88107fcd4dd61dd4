package io.myriad.apiserver.authorization.webhook;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.client.ReviewCache;
import io.myriad.apiserver.client.ReviewWebhook;
import io.myriad.process.LogMarkers;

/** Authorizes requests with SubjectAccessReviews. A call that fails never allows a request. */
public final class WebhookAuthorizer implements Authorizer {
    private static final Logger log = LoggerFactory.getLogger(WebhookAuthorizer.class);
    private static final Decision NO_OPINION = new Decision(false, "", "");

    private final String name;
    private final WebhookSettings settings;
    private final MatchConditions conditions;
    private final ReviewWebhook webhook;
    private final ReviewCache cache;
    private final MeterRegistry metrics;

    /** @throws IOException if the kubeconfig file is unusable */
    public WebhookAuthorizer(String name, WebhookSettings settings, InstantSource clock, MeterRegistry metrics)
            throws IOException {
        this.name = name;
        this.settings = settings;
        this.conditions = new MatchConditions(settings.conditions(), name, metrics);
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
            return conditions.match(spec)
                    ? decision(status(AccessReviewSpec.toSent(spec, settings.version())))
                    : NO_OPINION;
        } catch (InterruptedIOException e) {
            // The client chooses the timeout of its request, and must not be able to skip the webhook with a short one.
            return new Decision(false, true, "", String.valueOf(e.getMessage()));
        } catch (IOException | IllegalStateException e) {
            log.warn(LogMarkers.MAY_FLOOD, "Failed to call the authorization webhook {}: {}", name, e.getMessage());
            return new Decision(false, settings.deniesOnFailure(), "", String.valueOf(e.getMessage()));
        }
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
        long startNanos = System.nanoTime();
        String result = "success";
        try {
            return webhook.review(spec);
        } catch (InterruptedIOException e) {
            result = "canceled";
            throw e;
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
            Timer.builder("apiserver_authorization_webhook_duration_seconds").tags("name", name, "result", result)
                    .serviceLevelObjectives(ReviewWebhook.DURATION_BUCKETS.toArray(Duration[]::new)).register(metrics)
                    .record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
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
