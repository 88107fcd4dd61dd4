package io.myriad.controller.properties;

import java.nio.file.Path;
import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.requireBoth;

/** The certificate authorities that sign CertificateSigningRequests. */
@ConfigurationProperties("myriad.controller")
public record SigningProperties(
        @Nullable Path clusterSigningCertFile,
        @Nullable Path clusterSigningKeyFile,
        @Nullable Path clusterSigningKubeletServingCertFile,
        @Nullable Path clusterSigningKubeletServingKeyFile,
        @Nullable Path clusterSigningKubeletClientCertFile,
        @Nullable Path clusterSigningKubeletClientKeyFile,
        @Nullable Path clusterSigningKubeApiserverClientCertFile,
        @Nullable Path clusterSigningKubeApiserverClientKeyFile,
        @Nullable Path clusterSigningLegacyUnknownCertFile,
        @Nullable Path clusterSigningLegacyUnknownKeyFile,
        Duration clusterSigningDuration) {
    public SigningProperties {
        requireBoth("--cluster-signing-kubelet-serving-cert-file", clusterSigningKubeletServingCertFile,
                "--cluster-signing-kubelet-serving-key-file", clusterSigningKubeletServingKeyFile);
        requireBoth("--cluster-signing-kubelet-client-cert-file", clusterSigningKubeletClientCertFile,
                "--cluster-signing-kubelet-client-key-file", clusterSigningKubeletClientKeyFile);
        requireBoth("--cluster-signing-kube-apiserver-client-cert-file", clusterSigningKubeApiserverClientCertFile,
                "--cluster-signing-kube-apiserver-client-key-file", clusterSigningKubeApiserverClientKeyFile);
        requireBoth("--cluster-signing-legacy-unknown-cert-file", clusterSigningLegacyUnknownCertFile,
                "--cluster-signing-legacy-unknown-key-file", clusterSigningLegacyUnknownKeyFile);
    }
}
