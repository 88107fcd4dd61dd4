package io.myriad.apiserver.authorization.webhook;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.myriad.apiserver.client.ReviewWebhook;
import io.myriad.apiserver.config.ConfigNode;
import io.myriad.cel.admission.AdmissionExpression;
import io.myriad.cel.admission.ExpressionResult;
import io.myriad.cel.admission.ExpressionScope;

/**
 * The settings of an authorization webhook.
 *
 * @param version the version of the SubjectAccessReviews
 * @param authorizedTtl how long a response that allows a request is cached; zero for not at all
 * @param unauthorizedTtl how long other responses are cached; zero for not at all
 * @param deniesOnFailure whether a failed call denies the request, instead of leaving it to the next authorizer
 * @param conditions the CEL expressions that must all be true for the webhook to be called
 */
public record WebhookSettings(Path kubeconfig, String version, Duration timeout, Duration authorizedTtl,
        Duration unauthorizedTtl, boolean deniesOnFailure, List<AdmissionExpression> conditions) {
    private static final Duration DEFAULT_AUTHORIZED_TTL = Duration.ofMinutes(5);
    private static final Duration DEFAULT_UNAUTHORIZED_TTL = Duration.ofSeconds(30);
    private static final int MAX_CONDITIONS = 64;

    /** Decodes and validates the field {@code webhook} of an AuthorizationConfiguration. */
    public static WebhookSettings of(ConfigNode node) {
        ConfigNode.Fields fields = node.fields("authorizedTTL", "cacheAuthorizedRequests", "unauthorizedTTL",
                "cacheUnauthorizedRequests", "timeout", "subjectAccessReviewVersion",
                "matchConditionSubjectAccessReviewVersion", "failurePolicy", "connectionInfo", "matchConditions");
        Duration timeout = fields.at("timeout").duration();
        fields.at("timeout").require(timeout.isPositive() && timeout.compareTo(ReviewWebhook.MAX_TIMEOUT) <= 0,
                "must be > 0s and <= 30s");
        List<AdmissionExpression> conditions = conditions(fields.at("matchConditions"));
        ConfigNode conditionsVersion = fields.at("matchConditionSubjectAccessReviewVersion");
        if (!conditions.isEmpty() || !conditionsVersion.text().isEmpty()) {
            conditionsVersion.oneOf(List.of("v1"));
        }
        return new WebhookSettings(kubeconfig(fields.at("connectionInfo")),
                fields.at("subjectAccessReviewVersion").oneOf(ReviewWebhook.VERSIONS), timeout,
                timeToLive(fields.at("authorizedTTL"), fields.at("cacheAuthorizedRequests"), DEFAULT_AUTHORIZED_TTL),
                timeToLive(fields.at("unauthorizedTTL"), fields.at("cacheUnauthorizedRequests"),
                        DEFAULT_UNAUTHORIZED_TTL),
                fields.at("failurePolicy").oneOf(List.of("NoOpinion", "Deny")).equals("Deny"), conditions);
    }

    private static Duration timeToLive(ConfigNode node, ConfigNode cached, Duration byDefault) {
        Duration given = node.duration();
        node.require(!given.isNegative(), "must be > 0s");
        if (cached.isSet() && !cached.flag()) {
            return Duration.ZERO;
        }
        return given.isZero() ? byDefault : given;
    }

    private static Path kubeconfig(ConfigNode node) {
        ConfigNode.Fields connection = node.fields("type", "kubeConfigFile");
        // As in kube-apiserver, InClusterConfig is not supported.
        connection.at("type").oneOf(List.of("KubeConfigFile"));
        Path file = Path.of(connection.at("kubeConfigFile").requiredText());
        connection.at("kubeConfigFile").require(file.isAbsolute(), "must be an absolute path");
        return file;
    }

    private static List<AdmissionExpression> conditions(ConfigNode node) {
        node.require(node.items().size() <= MAX_CONDITIONS, "must have at most " + MAX_CONDITIONS + " items");
        Set<String> seen = new HashSet<>();
        List<AdmissionExpression> conditions = new ArrayList<>();
        for (ConfigNode item : node.items()) {
            ConfigNode expression = item.fields("expression").at("expression");
            AdmissionExpression compiled = ExpressionScope.ofAccessReview().compile(expression.uniqueText(seen),
                    ExpressionResult.CONDITION);
            expression.require(compiled.error().isEmpty(), compiled.error());
            conditions.add(compiled);
        }
        return List.copyOf(conditions);
    }
}
