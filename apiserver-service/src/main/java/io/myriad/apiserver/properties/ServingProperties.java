package io.myriad.apiserver.properties;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.require;
import static io.myriad.flags.FlagValues.requireAtLeast;
import static io.myriad.flags.FlagValues.requireBoth;
import static io.myriad.flags.FlagValues.requirePort;

/** The secure port and the limits on requests. */
@ConfigurationProperties("myriad.apiserver")
public record ServingProperties(
        String advertiseAddress,
        String bindAddress,
        String certDir,
        boolean enablePriorityAndFairness,
        double goawayChance,
        int http2MaxStreamsPerConnection,
        int maxMutatingRequestsInflight,
        int maxRequestsInflight,
        int minRequestTimeout,
        Duration requestTimeout,
        int securePort,
        Duration shutdownDelayDuration,
        @Nullable Path tlsCertFile,
        List<String> tlsCipherSuites,
        String tlsMinVersion,
        @Nullable Path tlsPrivateKeyFile,
        List<String> tlsSniCertKey,
        int advertisePort,
        String advertiseHost,
        List<String> writeOrderControllerLevels,
        List<String> writeOrderNodeLevels) {
    public ServingProperties {
        requireBoth("--tls-cert-file", tlsCertFile, "--tls-private-key-file", tlsPrivateKeyFile);
        requirePort("--secure-port", securePort);
        requirePort("--advertise-port", advertisePort);
        require(advertiseHost.matches("[-a-zA-Z0-9.]*"), "--advertise-host", "must be a DNS name, without a port");
        require(goawayChance <= 0.02, "--goaway-chance", "must be between 0 and 0.02");
        requireAtLeast("--max-requests-inflight", maxRequestsInflight, 1);
        requireAtLeast("--max-mutating-requests-inflight", maxMutatingRequestsInflight, 1);
        requireAtLeast("--min-request-timeout", minRequestTimeout, 1);
        requireAtLeast("--http2-max-streams-per-connection", http2MaxStreamsPerConnection, 1);
        require(!requestTimeout.isZero(), "--request-timeout", "must be positive");
    }
}
