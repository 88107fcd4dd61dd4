package io.myriad.apiserver.properties;

import java.nio.file.Path;
import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.oneOf;
import static io.myriad.flags.FlagValues.require;
import static io.myriad.flags.FlagValues.requireAtLeast;

/** The webhook backend of auditing. */
@ConfigurationProperties("myriad.apiserver")
public record AuditWebhookProperties(
        int auditWebhookBatchBufferSize,
        int auditWebhookBatchMaxSize,
        Duration auditWebhookBatchMaxWait,
        int auditWebhookBatchThrottleBurst,
        boolean auditWebhookBatchThrottleEnable,
        double auditWebhookBatchThrottleQps,
        @Nullable Path auditWebhookConfigFile,
        Duration auditWebhookInitialBackoff,
        String auditWebhookMode,
        boolean auditWebhookTruncateEnabled,
        long auditWebhookTruncateMaxBatchSize,
        long auditWebhookTruncateMaxEventSize) {
    public AuditWebhookProperties {
        auditWebhookMode = oneOf("--audit-webhook-mode", auditWebhookMode, "batch", "blocking", "blocking-strict");
        requireAtLeast("--audit-webhook-batch-buffer-size", auditWebhookBatchBufferSize, 1);
        requireAtLeast("--audit-webhook-batch-max-size", auditWebhookBatchMaxSize, 1);
        require(auditWebhookBatchMaxSize <= auditWebhookBatchBufferSize, "--audit-webhook-batch-max-size",
                "must be at most --audit-webhook-batch-buffer-size");
        requireAtLeast("--audit-webhook-batch-throttle-burst", auditWebhookBatchThrottleBurst, 0);
        requireAtLeast("--audit-webhook-truncate-max-event-size", auditWebhookTruncateMaxEventSize, 0);
        requireAtLeast("--audit-webhook-truncate-max-batch-size", auditWebhookTruncateMaxBatchSize, 0);
    }
}
