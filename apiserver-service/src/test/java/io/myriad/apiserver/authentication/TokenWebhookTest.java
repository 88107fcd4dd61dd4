package io.myriad.apiserver.authentication;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.apiserver.client.MockReviewWebhook;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

final class TokenWebhookTest {
    private static final int REQUESTS = 40;

    private final MeterRegistry metrics = new SimpleMeterRegistry();

    @Test
    void concurrentRequestsShareACallThatOutlivesTheFirst(@TempDir Path directory) throws Exception {
        try (MockReviewWebhook mock = new MockReviewWebhook()) {
            mock.respond("200 {\"status\": {\"authenticated\": true, \"user\": {\"username\": \"ann\"}}}");
            mock.hold();
            TokenWebhook webhook = new TokenWebhook(
                    new TokenWebhook.Settings(mock.kubeconfig(directory), "v1", Duration.ofMinutes(2)), List.of(),
                    InstantSource.system(), metrics);
            List<FutureTask<TokenWebhook.Reviewed>> requests = Stream
                    .generate(() -> new FutureTask<>(() -> webhook.review("token", List.of()))).limit(REQUESTS)
                    .toList();

            Thread first = Thread.startVirtualThread(requests.getFirst());
            Await.until("the webhook is called", () -> !mock.received.isEmpty());
            requests.stream().skip(1).forEach(Thread::startVirtualThread);
            Await.until("all requests wait", () -> activeFetches("blocked") == REQUESTS);
            assertThat(activeFetches("in_flight")).isEqualTo(1);
            first.interrupt();
            assertThat(requests.getFirst().get(1, TimeUnit.MINUTES).error()).isEqualTo("context canceled");
            mock.release();

            for (FutureTask<TokenWebhook.Reviewed> request : requests.subList(1, REQUESTS)) {
                assertThat(request.get(1, TimeUnit.MINUTES).user().name()).isEqualTo("ann");
            }
            assertThat(webhook.review("token", List.of()).user().name()).isEqualTo("ann");
            assertThat(mock.received).hasSize(1);
            assertThat(count("request", "miss")).isEqualTo(REQUESTS);
            assertThat(count("request", "hit")).isEqualTo(1);
            assertThat(count("fetch", "ok")).isEqualTo(1);
        }
    }

    private double activeFetches(String status) {
        return metrics.get("authentication_token_cache_active_fetch_count").tag("status", status).gauge().value();
    }

    private double count(String subject, String status) {
        return metrics.get("authentication_token_cache_" + subject + "_total").tag("status", status).counter().count();
    }
}
