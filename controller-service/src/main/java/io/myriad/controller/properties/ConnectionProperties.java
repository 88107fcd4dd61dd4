package io.myriad.controller.properties;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.requireBoth;
import static io.myriad.flags.FlagValues.requirePort;

/** The connection to the API servers, and the secure port. */
@ConfigurationProperties("myriad.controller")
public record ConnectionProperties(
        @Nullable Path kubeconfig,
        List<URI> servers,
        String bindAddress,
        int securePort,
        @Nullable Path tlsCertFile,
        @Nullable Path tlsPrivateKeyFile,
        @Nullable Path clientCaFile) {
    public ConnectionProperties {
        requirePort("--secure-port", securePort);
        requireBoth("--tls-cert-file", tlsCertFile, "--tls-private-key-file", tlsPrivateKeyFile);
    }
}
