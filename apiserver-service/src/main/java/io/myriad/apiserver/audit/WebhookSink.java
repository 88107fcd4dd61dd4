package io.myriad.apiserver.audit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

import io.myriad.apiserver.client.WebhookTarget;

/** Posts batches of events to a webhook, with retries and exponential backoff. */
final class WebhookSink implements AuditSink {
    private static final byte[] HEAD = "{\"kind\":\"EventList\",\"apiVersion\":\"audit.k8s.io/v1\",\"metadata\":{},\"items\":["
            .getBytes(StandardCharsets.US_ASCII);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int ATTEMPTS = 5;
    private static final double BACKOFF_FACTOR = 1.5;

    private final WebhookTarget target;
    private final Duration initialBackoff;

    WebhookSink(WebhookTarget target, Duration initialBackoff) {
        this.target = target;
        this.initialBackoff = initialBackoff;
    }

    @Override
    public void write(List<byte[]> events) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(HEAD);
        for (int i = 0; i < events.size(); i++) {
            if (i > 0) {
                body.write(',');
            }
            body.writeBytes(events.get(i));
        }
        body.writeBytes(new byte[]{']', '}'});
        HttpRequest request = target.post(body.toByteArray(), TIMEOUT);
        double pauseMillis = initialBackoff.toMillis();
        for (int attempt = 1;; attempt++) {
            String failure;
            boolean again = true;
            try {
                int code = target.client().send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
                if (code >= 200 && code < 300) {
                    return;
                }
                failure = "it answered " + code;
                again = code == 429 || code >= 500;
            } catch (IOException e) {
                failure = e.getMessage() == null ? e.toString() : e.getMessage();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("server is shutting down", e);
            }
            if (!again || attempt == ATTEMPTS) {
                throw new IOException("audit webhook " + target.server() + " failed: " + failure);
            }
            try {
                Thread.sleep((long) pauseMillis);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("server is shutting down", e);
            }
            pauseMillis *= BACKOFF_FACTOR;
        }
    }

    @Override
    public void close() {
        target.client().shutdownNow();
    }
}
