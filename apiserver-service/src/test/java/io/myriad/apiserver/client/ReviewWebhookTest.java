package io.myriad.apiserver.client;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.tree.JsonNodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ReviewWebhookTest {
    private static final GroupVersionKind KIND = new GroupVersionKind("authorization.k8s.io", "v1",
            "SubjectAccessReview");
    private static final ObjectNode SPEC = JsonNodes.FACTORY.objectNode().put("user", "ann");

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"hang, 1, context deadline exceeded", "stall, 1, context deadline exceeded", "oversized, 30, exceeds"})
    void aResponseThatDoesNotEndFailsTheCall(String response, int timeoutSeconds, String problem) throws IOException {
        try (MockReviewWebhook mock = new MockReviewWebhook()) {
            mock.respond(response);
            ReviewWebhook webhook = new ReviewWebhook(mock.kubeconfig(directory), KIND,
                    Duration.ofSeconds(timeoutSeconds));

            assertThatThrownBy(() -> webhook.review(SPEC)).isInstanceOf(IOException.class)
                    .hasMessageContaining(problem);
        }
    }

    @Test
    void aTransientFailureIsRetried() throws IOException {
        try (MockReviewWebhook mock = new MockReviewWebhook()) {
            mock.respond("429", "200 {\"status\": {\"allowed\": true}}");

            JsonNode status = new ReviewWebhook(mock.kubeconfig(directory), KIND, ReviewWebhook.MAX_TIMEOUT)
                    .review(SPEC);

            assertThat(status.path("allowed").booleanValue()).isTrue();
            assertThat(mock.received).hasSize(2);
        }
    }

    @Test
    void aCachedResponseExpires() {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
        ReviewCache cache = new ReviewCache(now::get);
        cache.put(SPEC, SPEC, Duration.ofSeconds(30));

        now.set(Instant.ofEpochSecond(29));
        assertThat(cache.get(SPEC)).isEqualTo(SPEC);
        assertThat(cache.get(SPEC.deepCopy().put("uid", "other"))).isNull();
        now.set(Instant.ofEpochSecond(30));
        assertThat(cache.get(SPEC)).isNull();
    }
}
