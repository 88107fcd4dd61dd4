package io.myriad.store.properties;

import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.requireBoth;

/** TLS between the members. */
@ConfigurationProperties("myriad.store")
public record PeerTlsProperties(
        @Nullable Path peerCertFile,
        @Nullable Path peerKeyFile,
        boolean peerClientCertAuth,
        @Nullable Path peerClientCertFile,
        @Nullable Path peerClientKeyFile,
        @Nullable Path peerCrlFile,
        List<String> peerCertAllowedCn,
        List<String> peerCertAllowedHostname,
        @Nullable Path peerTrustedCaFile,
        boolean peerAutoTls) {
    public PeerTlsProperties {
        requireBoth("--peer-cert-file", peerCertFile, "--peer-key-file", peerKeyFile);
    }
}
