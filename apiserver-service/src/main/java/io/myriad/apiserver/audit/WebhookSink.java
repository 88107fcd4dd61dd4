package io.myriad.apiserver.audit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

import io.myriad.apiserver.client.WebhookTarget;
import io.myriad.control.client.WebhookConnection;

/** Posts batches of events to a webhook, and retries any failure with exponential backoff, as kube-apiserver does. */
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
        byte[] json = body.toByteArray();
        double pauseMillis = initialBackoff.toMillis();
        for (int attempt = 1;; attempt++) {
            String failure;
            try {
                WebhookConnection.Response response = target.connection().post(json, TIMEOUT);
                if (response.isSuccess()) {
                    return;
                }
                failure = "it answered " + response.status();
            } catch (IOException e) {
                failure = e.getMessage() == null ? e.toString() : e.getMessage();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("server is shutting down", e);
            }
            if (attempt == ATTEMPTS) {
                throw new IOException("audit webhook " + target.url() + " failed: " + failure);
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
        target.connection().close();
    }
}
