package io.myriad.store.properties;

import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.requireBoth;
import static io.myriad.flags.FlagValues.requireRange;

/** TLS for clients, and the protocol settings of all listeners. */
@ConfigurationProperties("myriad.store")
public record TlsProperties(
        @Nullable Path certFile,
        @Nullable Path keyFile,
        boolean clientCertAuth,
        @Nullable Path clientCrlFile,
        List<String> clientCertAllowedHostname,
        @Nullable Path trustedCaFile,
        boolean autoTls,
        int selfSignedCertValidity,
        String cipherSuites,
        String tlsMinVersion,
        String tlsMaxVersion,
        @Nullable Path metricsTrustedCaFile) {
    public TlsProperties {
        requireBoth("--cert-file", certFile, "--key-file", keyFile);
        requireRange("--self-signed-cert-validity", selfSignedCertValidity, 1, 100);
    }
}
