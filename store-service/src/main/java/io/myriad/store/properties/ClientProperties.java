package io.myriad.store.properties;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.requireRange;

/** The limits and keep-alive settings for clients. */
@ConfigurationProperties("myriad.store")
public record ClientProperties(
        int maxTxnOps,
        int maxRequestBytes,
        long maxConcurrentStreams,
        Duration grpcKeepaliveMinTime,
        Duration grpcKeepaliveInterval,
        Duration grpcKeepaliveTimeout,
        Duration watchProgressNotifyInterval) {
    public ClientProperties {
        requireRange("--max-txn-ops", maxTxnOps, 1, 1 << 20);
        requireRange("--max-request-bytes", maxRequestBytes, 1, 512 << 20);
        requireRange("--max-concurrent-streams", maxConcurrentStreams, 1, (1L << 32) - 1);
    }
}
