package io.myriad.apiserver.admission.webhook;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
/** The webhooks whose last call has failed. Entries expire, since a deleted webhook is not called again. Thread-safe. */
public final class WebhookFailures {
    private static final int WEBHOOKS_MAX = 100;
    private static final Duration RETENTION = Duration.ofMinutes(2);

    private final Cache<String, String> causes = Caffeine.newBuilder().maximumSize(WEBHOOKS_MAX)
            .expireAfterWrite(RETENTION).executor(Runnable::run).build();

    public void failed(String webhook, Exception cause) {
        causes.put(webhook, String.valueOf(cause.getMessage()));
    }

    public void succeeded(String webhook) {
        causes.invalidate(webhook);
    }

    /** Returns the causes by webhook. */
    public Map<String, String> recent() {
        return new HashMap<>(causes.asMap());
    }
}
