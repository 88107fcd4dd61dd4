package io.myriad.apiserver.properties;

import java.nio.file.Path;
import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.oneOf;
import static io.myriad.flags.FlagValues.require;
import static io.myriad.flags.FlagValues.requireAtLeast;

/** The audit policy and the log backend. */
@ConfigurationProperties("myriad.apiserver")
public record AuditLogProperties(
        int auditLogBatchBufferSize,
        int auditLogBatchMaxSize,
        Duration auditLogBatchMaxWait,
        int auditLogBatchThrottleBurst,
        boolean auditLogBatchThrottleEnable,
        double auditLogBatchThrottleQps,
        boolean auditLogCompress,
        int auditLogMaxage,
        int auditLogMaxbackup,
        int auditLogMaxsize,
        String auditLogMode,
        @Nullable Path auditLogPath,
        boolean auditLogTruncateEnabled,
        long auditLogTruncateMaxBatchSize,
        long auditLogTruncateMaxEventSize,
        @Nullable Path auditPolicyFile) {
    public AuditLogProperties {
        auditLogMode = oneOf("--audit-log-mode", auditLogMode, "batch", "blocking", "blocking-strict");
        requireAtLeast("--audit-log-batch-buffer-size", auditLogBatchBufferSize, 1);
        requireAtLeast("--audit-log-batch-max-size", auditLogBatchMaxSize, 1);
        require(auditLogBatchMaxSize <= auditLogBatchBufferSize, "--audit-log-batch-max-size",
                "must be at most --audit-log-batch-buffer-size");
        requireAtLeast("--audit-log-batch-throttle-burst", auditLogBatchThrottleBurst, 0);
        requireAtLeast("--audit-log-truncate-max-event-size", auditLogTruncateMaxEventSize, 0);
        requireAtLeast("--audit-log-truncate-max-batch-size", auditLogTruncateMaxBatchSize, 0);
        requireAtLeast("--audit-log-maxsize", auditLogMaxsize, 0);
        requireAtLeast("--audit-log-maxbackup", auditLogMaxbackup, 0);
        requireAtLeast("--audit-log-maxage", auditLogMaxage, 0);
    }
}
