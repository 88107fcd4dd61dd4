package io.myriad.apiserver.properties;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.requireBoth;

/** The connections to kubelets and extension API servers. */
@ConfigurationProperties("myriad.apiserver")
public record ProxyProperties(
        @Nullable Path kubeletCertificateAuthority,
        @Nullable Path kubeletClientCertificate,
        @Nullable Path kubeletClientKey,
        List<String> kubeletPreferredAddressTypes,
        Duration kubeletTimeout,
        @Nullable Path proxyClientCertFile,
        @Nullable Path proxyClientKeyFile,
        boolean simulatedMetrics) {
    public ProxyProperties {
        requireBoth("--kubelet-client-certificate", kubeletClientCertificate, "--kubelet-client-key", kubeletClientKey);
        requireBoth("--proxy-client-cert-file", proxyClientCertFile, "--proxy-client-key-file", proxyClientKeyFile);
    }
}
