package io.myriad.apiserver.audit;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.client.WebhookTarget;

/**
 * The audit settings from the {@code --audit-*} flags.
 *
 * @param policy the policy file; null disables auditing
 * @param log the log backend, or null
 * @param webhook the webhook backend, or null
 */
public record AuditOptions(@Nullable Path policy, @Nullable Log log, @Nullable Webhook webhook) {
    /** How a backend delivers events. */
    public enum Mode {
        /** The request waits until the event is written. */
        BLOCKING,
        /** Like {@link #BLOCKING}, but the request fails if its RequestReceived event cannot be recorded. */
        BLOCKING_STRICT,
        /** Events are buffered and written asynchronously in batches. */
        BATCH
    }

    /**
     * The batching settings of a backend.
     *
     * @param perSecond the maximum number of batches per second, or 0 for no limit
     */
    public record Batch(int queue, int size, Duration maxWait, double perSecond, int burst) {}

    /**
     * The truncation settings of a backend.
     *
     * @param event the event size in bytes above which the bodies are dropped; 0 for no limit
     * @param batch the maximum batch size in bytes
     */
    public record Limits(long event, long batch) {}

    /** The log backend: a file, or {@code -} for standard output, and its rotation settings. */
    public record Log(Path file, Mode mode, long bytes, int files, Duration age, boolean compressed, Batch batch,
            Limits limits) {}

    /** The webhook backend: its kubeconfig file and the initial retry backoff. */
    public record Webhook(Path kubeconfig, Mode mode, Duration initialBackoff, Batch batch, Limits limits) {}

    /**
     * Opens the audit backends.
     *
     * @return null if auditing is disabled
     * @throws IOException if a file cannot be read or written
     */
    public @Nullable AuditTrail open(InstantSource clock, MeterRegistry metrics) throws IOException {
        if (policy == null) {
            return null;
        }
        // Read the policy even without a backend, so that errors in it surface at startup.
        AuditPolicy read = AuditPolicy.read(policy);
        if (log == null && webhook == null) {
            return null;
        }
        List<AuditTrail.Output> outputs = new ArrayList<>();
        if (log != null) {
            AuditSink file = new LogFile(log.file,
                    new LogFile.Rotation(log.bytes, log.files, log.age, log.compressed), clock);
            outputs.add(output("log", file, log.mode, log.batch, log.limits));
        }
        if (webhook != null) {
            AuditSink server = new WebhookSink(WebhookTarget.read(webhook.kubeconfig), webhook.initialBackoff);
            outputs.add(output("webhook", server, webhook.mode, webhook.batch, webhook.limits));
        }
        return new AuditTrail(read, outputs, clock, metrics);
    }

    private static AuditTrail.Output output(String name, AuditSink last, Mode mode, Batch batch, Limits limits) {
        AuditSink sink = limits.event > 0 ? new TruncatedSink(limits.event, limits.batch, last) : last;
        if (mode == Mode.BATCH) {
            sink = new BatchedSink(new BatchedSink.Settings(batch.queue, batch.size, batch.maxWait, batch.perSecond,
                    batch.burst), sink);
        }
        return new AuditTrail.Output(name, sink, mode == Mode.BLOCKING_STRICT, new LongAdder());
    }
}
