package io.myriad.apiserver.golden;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.client.MockReviewWebhook;
import io.myriad.apiserver.config.RealApiServer;
import io.myriad.apiserver.config.RecordedCase;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** Token and authorization webhooks have the effects that {@code webhooks.txt} records of kube-apiserver. */
class AccessWebhooksTest {
    private static final String TABLE = "webhooks.txt";
    private static final String REVIEWS = "/apis/authentication.k8s.io/v1/";
    private static final String ACCESS_REVIEWS = "/apis/authorization.k8s.io/v1/";
    private static final JsonMapper JSON = JsonMapper.builder().enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED).build();

    @TempDir
    Path directory;
    @AutoClose
    private final MockReviewWebhook mock = new MockReviewWebhook();
    private HttpClient client;
    private URI url;
    private int cases;

    AccessWebhooksTest() throws IOException {}

    private Path writeConfiguration(String... webhooks) throws IOException {
        Path written = Files.writeString(directory.resolve("authorization.new"), """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AuthorizationConfiguration
                authorizers: [%s, {type: RBAC, name: rbac}]
                """.formatted(String.join(", ", webhooks)));
        return Files.move(written, directory.resolve("authorization.yaml"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns a webhook for the users whose names start with its own. */
    private String webhook(String name, String settings, String condition) throws IOException {
        return """
                {type: Webhook, name: %s, webhook: {timeout: 3s, %s, connectionInfo: {type: KubeConfigFile, kubeConfigFile: "%s"},
                  matchConditionSubjectAccessReviewVersion: v1,
                  matchConditions: [{expression: "%s"}, {expression: "request.user.startsWith('%s')"}]}}\
                """
                .formatted(name, settings, mock.kubeconfig(directory), condition, name);
    }

    private String[] flags() throws IOException {
        String deny = "failurePolicy: Deny, subjectAccessReviewVersion: v1";
        return new String[]{"--api-audiences=api",
                "--authentication-token-webhook-config-file=" + mock.kubeconfig(directory),
                "--token-auth-file="
                        + Files.writeString(directory.resolve("tokens.csv"), "admin,admin,1,system:masters\n"),
                "--authorization-config=" + writeConfiguration(webhook("deny", deny, "true"),
                        webhook("open", "failurePolicy: NoOpinion, subjectAccessReviewVersion: v1beta1", "true"),
                        webhook("uncached", deny + ", cacheAuthorizedRequests: false", "true"),
                        webhook("extra", deny, "!request.user.startsWith('extra') || request.extra['x'] == []"),
                        webhook("lists", deny, "request.resourceAttributes.verb == 'list'"))};
    }

    private GoldenServer start(String... flags) throws Exception {
        GoldenServer server = GoldenServer.start("10.0.0.0/16", flags);
        client = HttpClient.newBuilder().sslContext(server.strangerTls()).build();
        url = server.url();
        awaitReady();
        return server;
    }

    private void awaitReady() {
        Await.until("the server is ready", Duration.ofMinutes(2),
                () -> send("admin", "", "/readyz", "").statusCode() == 200);
    }

    private HttpResponse<String> send(String token, String user, String path, String body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(url.resolve(path)).timeout(Duration.ofMinutes(1))
                .header("Authorization", "Bearer " + token).header("Content-Type", "application/json");
        if (!user.isEmpty()) {
            request.header("Impersonate-User", user).header("Impersonate-Extra-Team", "a");
        }
        return client.send((body.isEmpty() ? request : request.POST(HttpRequest.BodyPublishers.ofString(body))).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** Returns the status of a review, without the texts of errors. */
    private static String status(HttpResponse<String> response) {
        ObjectNode status = (ObjectNode) JSON.readTree(response.body()).path("status");
        Stream.of("error", "evaluationError").filter(status::has).forEach(field -> status.put(field, "..."));
        return JSON.writeValueAsString(status);
    }

    private String verdict(RecordedCase one) throws Exception {
        List<String> columns = one.columns();
        String name = columns.get(1) + ++cases;
        mock.respond((columns.getFirst().equals("sent") ? "200 {}" : columns.get(2)).split(" then ", -1));
        return switch (columns.getFirst()) {
            case "token" -> {
                send(name, "", "/version", "");
                HttpResponse<String> self = send(name, "", REVIEWS + "selfsubjectreviews", "{}");
                yield (self.statusCode() == 201 ? status(self) : self.statusCode()) + ", calls: "
                        + mock.received.size();
            }
            case "review" -> status(send("admin", "", REVIEWS + "tokenreviews",
                    "{\"spec\": {\"token\": \"%s\", \"audiences\": [\"%s\"]}}".formatted(name, columns.get(1))))
                    + " for " + lastReceived(name);
            case "access" -> "pods: " + send("admin", name, "/api/v1/pods", "").statusCode() + ", version: "
                    + send("admin", name, "/version", "").statusCode() + ", pods again: "
                    + send("admin", name, "/api/v1/pods", "").statusCode()
                    + ", calls: " + mock.received.size() + ", "
                    + status(send("admin", "", ACCESS_REVIEWS + "subjectaccessreviews",
                            "{\"spec\": {\"user\": \"%s\", \"nonResourceAttributes\": {\"verb\": \"get\", \"path\": \"/a\"}}}"
                                    .formatted(name)));
            case "sent" -> {
                boolean review = columns.get(2).startsWith("{");
                send("admin", review ? "" : name, review ? ACCESS_REVIEWS + "subjectaccessreviews" : columns.get(2),
                        review
                                ? "{\"spec\": {\"user\": \"%s\", \"resourceAttributes\": %s}}".formatted(name,
                                        columns.get(2))
                                : "");
                yield lastReceived(name);
            }
            default -> throw new IllegalArgumentException(one.toString());
        };
    }

    private String lastReceived(String name) {
        JsonNode review = mock.received.getLast();
        return review.path("apiVersion").stringValue() + " "
                + JSON.writeValueAsString(review.path("spec")).replace(name, "NAME");
    }

    private void checkErrorsAndMetrics() throws Exception {
        assertThat(JSON.readTree(send("admin", "", ACCESS_REVIEWS + "subjectaccessreviews",
                """
                        {"spec": {"user": "extra", "extra": {"a": ["b"]}, "nonResourceAttributes": {"verb": "get", "path": "/a"}}}
                        """)
                .body()).path("status").path("evaluationError").stringValue())
                .isEqualTo(
                        "cel evaluation error: expression '!request.user.startsWith('extra') || request.extra['x'] == []'"
                                + " resulted in error: no such key: x");
        assertThat(send("admin", "", "/metrics", "").body().lines().filter(line -> !line.endsWith(" 0"))
                .map(line -> line.replaceFirst(" [^ ]*$", "")).filter(line -> !line.contains("_bucket")))
                .contains("apiserver_authorization_decisions_total{decision=\"allowed\",name=\"rbac\",type=\"RBAC\"}",
                        "apiserver_authorization_decisions_total{decision=\"denied\",name=\"deny\",type=\"Webhook\"}",
                        "apiserver_authorization_match_condition_evaluation_errors_total{name=\"extra\",type=\"Webhook\"}",
                        "apiserver_authorization_match_condition_evaluation_seconds_count{name=\"deny\",type=\"Webhook\"}",
                        "apiserver_authorization_match_condition_exclusions_total{name=\"deny\",type=\"Webhook\"}",
                        "apiserver_authorization_webhook_duration_seconds_count{name=\"deny\",result=\"success\"}",
                        "authentication_duration_seconds_count{result=\"success\"}",
                        "authentication_duration_seconds_count{result=\"error\"}",
                        "authentication_token_cache_fetch_total{status=\"error\"}",
                        "authentication_token_cache_request_duration_seconds_count{status=\"hit\"}",
                        "authentication_token_cache_request_total{status=\"miss\"}",
                        "authorization_attempts_total{result=\"no-opinion\"}",
                        "authorization_duration_seconds_count{result=\"allowed\"}");
    }

    /** RBAC would allow this request, and the webhook's failure policy is NoOpinion. */
    private void checkThatAShortTimeoutSkipsNoWebhook() throws Exception {
        mock.respond("hang");
        assertThat(send("admin", "open", "/version?timeout=100ms", "").statusCode()).isEqualTo(504);
    }

    @Test
    void responsesHaveTheRecordedEffects() throws Exception {
        try (GoldenServer _ = start(flags())) {
            RecordedCase.record(getClass(), TABLE, this::verdict);

            mock.respond("200 {\"status\": {\"authenticated\": true}}");
            assertThat(send("nameless", "", "/version", "").statusCode())
                    .as("kube-apiserver accepts a user without a name").isEqualTo(401);
            assertThat(status(send("admin", "ann", ACCESS_REVIEWS + "selfsubjectrulesreviews",
                    "{\"spec\": {\"namespace\": \"default\"}}")))
                    .contains("\"incomplete\":true");

            checkErrorsAndMetrics();
            checkThatAShortTimeoutSkipsNoWebhook();

            mock.respond("200 {\"status\": {\"allowed\": true}}");
            writeConfiguration(webhook("added", "failurePolicy: Deny, subjectAccessReviewVersion: v1", "true"));
            Await.until("the file is reloaded", Duration.ofSeconds(30),
                    () -> send("admin", "added", "/api/v1/pods", "").statusCode() == 200);
            assertThat(send("admin", "deny", "/api/v1/pods", "").statusCode()).isEqualTo(403);
        }
    }

    @Test
    void flagsConfigureAWebhookAfterTheOtherModes() throws Exception {
        try (GoldenServer _ = start(flags()[2], "--authorization-mode=RBAC,Webhook",
                "--authorization-webhook-cache-authorized-ttl=0",
                "--authorization-webhook-config-file=" + mock.kubeconfig(directory))) {
            mock.respond("200 {\"status\": {\"allowed\": true}}", "503");

            assertThat(send("admin", "ann", "/version", "").statusCode()).isEqualTo(200);
            assertThat(mock.received).isEmpty();
            assertThat(send("admin", "ann", "/api/v1/pods", "").statusCode()).isEqualTo(200);
            assertThat(send("admin", "ann", "/api/v1/pods", "").statusCode()).isEqualTo(500);
        }
    }

    @Test
    @Tag("peers")
    void theEffectsAreThoseOfKubeApiserver() throws Exception {
        try (RealApiServer real = new RealApiServer(directory)) {
            assertThat(real.start(flags())).as(real.log()).isTrue();
            client = real.client();
            url = real.url();
            awaitReady();
            RecordedCase.record(getClass(), TABLE, this::verdict);
            checkErrorsAndMetrics();
        }
    }
}
