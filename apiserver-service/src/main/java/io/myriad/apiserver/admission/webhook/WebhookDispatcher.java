package io.myriad.apiserver.admission.webhook;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.value.Uuids;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.AdmittedObjects;
import io.myriad.apiserver.admission.Configurations;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.authorization.UserAccess;
import io.myriad.apiserver.share.RequestContext;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.cel.AuthorizerFunctions;

/** Finds the webhooks that match a request, calls them, and applies their failure policy. Thread-safe. */
public final class WebhookDispatcher {
    private static final Logger log = LoggerFactory.getLogger(WebhookDispatcher.class);
    private static final Comparator<List<Webhook>> BY_NAME = Comparator
            .comparing(webhooks -> webhooks.isEmpty() ? "" : webhooks.getFirst().configuration());

    /**
     * How long the Lease of a leader or a node waits for a webhook whose failure is ignored. A dead webhook would
     * otherwise depose the controllers that have to replace it.
     */
    private static final Duration RENEWAL_TIMEOUT = Duration.ofMillis(500);
    /** The status code that upstream records for a failed webhook call. */
    private static final int UNAVAILABLE = 503;

    private final Configurations<List<Webhook>> configurations;
    private final Matcher matcher;
    private final WebhookClient client;
    private final AdmittedObjects objects;
    private final Authorizer authorizer;
    private final RandomGenerator random;
    private final WebhookMetrics metrics;
    private final RenewalBreaker breaker = new RenewalBreaker(System::nanoTime);

    /**
     * @param configurations the webhooks of each configuration
     * @param lookup reads namespaces
     * @param authorizer for match conditions that use {@code authorizer}
     * @param random for the UIDs of reviews
     * @param registry for metrics
     */
    public WebhookDispatcher(Configurations<List<Webhook>> configurations, ObjectLookup lookup,
            AdmittedObjects objects, WebhookClient client, Authorizer authorizer, RandomGenerator random,
            MeterRegistry registry) {
        this.configurations = configurations;
        this.matcher = new Matcher(lookup, objects);
        this.authorizer = authorizer;
        this.client = client;
        this.objects = objects;
        this.random = random;
        this.metrics = new WebhookMetrics(registry);
    }

    /** Returns all webhooks in call order. */
    List<Webhook> webhooks(AdmissionPlugin.Attributes write) {
        List<List<Webhook>> known = configurations.of(write, Matcher.isConfiguration(write), BY_NAME);
        return known.isEmpty() ? List.of() : known.stream().flatMap(List::stream).toList();
    }

    /** Whether the rules of any webhook match the request, regardless of its objects. */
    boolean matchesRules(AdmissionPlugin.Attributes write) {
        for (Webhook webhook : webhooks(write)) {
            if (matcher.matchesRules(webhook.constraints(), write)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the version in which the webhook receives the objects, or null if it does not match the request. */
    AdmittedObjects.@Nullable Version match(Webhook webhook, AdmissionPlugin.Attributes write) {
        return matcher.version(webhook.constraints(), write);
    }

    /**
     * Calls a webhook.
     *
     * @return its response; null if its match conditions are not met, or if its failure is ignored
     * @throws StatusException if it rejects the request, or fails and {@code failurePolicy} is {@code Fail}
     */
    Review.@Nullable Response call(Webhook webhook, AdmissionPlugin.Attributes write, AdmittedObjects.Version sent,
            @Nullable ObjectNode object, boolean mutating) {
        String uid = Uuids.next(random);
        ObjectNode request = Review.request(uid, write, sent, object,
                objects.toMatchedVersion(write.oldObject(), write, sent));
        long start = System.nanoTime();
        WebhookMetrics.Outcome outcome = webhook.ignoresFailure()
                ? WebhookMetrics.Outcome.IGNORED
                : WebhookMetrics.Outcome.FAILED;
        int code = UNAVAILABLE;
        String dependency = "admission webhook " + webhook.name();
        try {
            MatchConditions.Unmet unmet = webhook.conditions().unmet(request,
                    () -> AuthorizerFunctions.variables(new UserAccess(authorizer, write.user()),
                            write.resource().group(),
                            write.resource().resource(), write.subresource(), write.namespace(), write.name()));
            if (unmet != null && unmet.failed()) {
                throw new IOException("match condition \"" + unmet.name() + "\" failed to evaluate: " + unmet.why());
            }
            if (unmet != null) {
                log.debug("Skipping webhook {} for {}: match condition {} is false", webhook.name(), write.name(),
                        unmet.name());
                outcome = WebhookMetrics.Outcome.SKIPPED;
                return null;
            }
            byte[] body = post(webhook, request);
            if (body == null) {
                return null;
            }
            Review.Response response = Review.response(webhook, uid, body, mutating);
            client.failures().succeeded(dependency);
            response.warnings().forEach(write.warnings());
            if (response.rejection() != null) {
                outcome = WebhookMetrics.Outcome.REFUSED;
                code = response.rejection().code();
                throw new StatusException(response.rejection());
            }
            outcome = WebhookMetrics.Outcome.ALLOWED;
            code = 200;
            return response;
        } catch (IOException e) {
            client.failures().failed(dependency, e);
            return failed(webhook, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return failed(webhook, e);
        } finally {
            metrics.called(webhook.name(), mutating, write.operation(), outcome, code, System.nanoTime() - start);
        }
    }

    /** Returns the response's body; null if a renewal skips a webhook that is presumably dead. */
    private byte @Nullable [] post(Webhook webhook, ObjectNode request) throws IOException, InterruptedException {
        if (!webhook.ignoresFailure() || !RequestContext.current().urgency().renewsLease()) {
            return post(webhook, request, Duration.ofSeconds(webhook.timeoutSeconds()));
        }
        String name = webhook.configuration() + "/" + webhook.name();
        if (!breaker.allowsCall(name)) {
            return null;
        }
        try {
            byte[] body = post(webhook, request, RENEWAL_TIMEOUT);
            breaker.succeeded(name);
            return body;
        } catch (IOException e) {
            breaker.failed(name);
            throw e;
        }
    }

    private byte[] post(Webhook webhook, ObjectNode request, Duration timeout)
            throws IOException, InterruptedException {
        return client.post(webhook.client(), Review.body(webhook.reviewVersion(), request), timeout);
    }

    private static Review.@Nullable Response failed(Webhook webhook, Exception failure) {
        String reason = "failed calling webhook \"" + webhook.name() + "\": failed to call webhook: "
                + failure.getMessage();
        if (webhook.ignoresFailure()) {
            log.warn("Ignoring webhook failure (failurePolicy=Ignore): {}", reason);
            return null;
        }
        Status.Details details = new Status.Details("", "", "", "", List.of(new Status.Cause("", reason, "")), 0);
        throw new StatusException(new Status(500, StatusReason.INTERNAL_ERROR, "Internal error occurred: " + reason,
                details));
    }
}
