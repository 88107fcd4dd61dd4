package io.myriad.apiserver;

import java.nio.file.Path;
import java.time.Duration;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.myriad.apiserver.audit.AuditOptions;
import io.myriad.apiserver.audit.AuditOptions.Mode;
import io.myriad.apiserver.properties.AuditLogProperties;
import io.myriad.apiserver.properties.AuditWebhookProperties;

/** Converts the configuration properties of auditing into its options. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({AuditLogProperties.class, AuditWebhookProperties.class})
final class AuditOptionsConfiguration {
    @Bean
    AuditOptions auditOptions(AuditLogProperties log, AuditWebhookProperties webhook) {
        Path file = log.auditLogPath();
        Path kubeconfig = webhook.auditWebhookConfigFile();
        return new AuditOptions(log.auditPolicyFile(), file == null ? null : log(file, log),
                kubeconfig == null ? null : webhook(kubeconfig, webhook));
    }

    private static AuditOptions.Log log(Path file, AuditLogProperties log) {
        return new AuditOptions.Log(file, mode(log.auditLogMode()), (long) log.auditLogMaxsize() << 20,
                log.auditLogMaxbackup(), Duration.ofDays(log.auditLogMaxage()), log.auditLogCompress(),
                batch(log.auditLogBatchBufferSize(), log.auditLogBatchMaxSize(), log.auditLogBatchMaxWait(),
                        log.auditLogBatchThrottleEnable() ? log.auditLogBatchThrottleQps() : 0,
                        log.auditLogBatchThrottleBurst()),
                new AuditOptions.Limits(log.auditLogTruncateEnabled() ? log.auditLogTruncateMaxEventSize() : 0,
                        log.auditLogTruncateMaxBatchSize()));
    }

    private static AuditOptions.Webhook webhook(Path kubeconfig, AuditWebhookProperties webhook) {
        return new AuditOptions.Webhook(kubeconfig, mode(webhook.auditWebhookMode()),
                webhook.auditWebhookInitialBackoff(),
                batch(webhook.auditWebhookBatchBufferSize(), webhook.auditWebhookBatchMaxSize(),
                        webhook.auditWebhookBatchMaxWait(),
                        webhook.auditWebhookBatchThrottleEnable() ? webhook.auditWebhookBatchThrottleQps() : 0,
                        webhook.auditWebhookBatchThrottleBurst()),
                new AuditOptions.Limits(
                        webhook.auditWebhookTruncateEnabled() ? webhook.auditWebhookTruncateMaxEventSize() : 0,
                        webhook.auditWebhookTruncateMaxBatchSize()));
    }

    private static Mode mode(String name) {
        return switch (name) {
            case "batch" -> Mode.BATCH;
            case "blocking" -> Mode.BLOCKING;
            default -> Mode.BLOCKING_STRICT;
        };
    }

    private static AuditOptions.Batch batch(int bufferSize, int maxSize, Duration maxWait, double qps, int burst) {
        return new AuditOptions.Batch(bufferSize, maxSize, maxWait, qps, Math.max(1, burst));
    }
}
