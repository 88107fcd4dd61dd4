package io.myriad.control.component;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;

import io.micrometer.core.instrument.MeterRegistry;

import io.myriad.certificates.CertificateFiles;
import io.myriad.certificates.PemKeys;
import io.myriad.control.kubeconfig.KubeConfig;
import io.myriad.control.serving.Serving;
import io.myriad.metrics.CertificateExpiry;

/** Reports when the certificates of a component expire: those of its kubeconfig and of its secure port. */
public final class ComponentCertificates {
    private ComponentCertificates() {}

    /** Registers the metrics. A self-signed serving certificate has none, since each start creates a new one. */
    public static void register(KubeConfig config, Serving serving, MeterRegistry registry) {
        CertificateExpiry expiry = new CertificateExpiry(registry);
        expiry.report("kubeconfig", config.credentials()::certificates);
        if (!config.authorities().isEmpty()) {
            List<X509Certificate> authorities = parse(config.authorities());
            expiry.report("kubeconfig-ca", () -> authorities);
        }
        if (serving.port() != 0) {
            new CertificateFiles(expiry::report).credential("serving", serving.certificate(), serving.key())
                    .authorities("client-ca", serving.clientAuthorities());
        }
    }

    private static List<X509Certificate> parse(String authorities) {
        try {
            return PemKeys.parseCertificates(authorities);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("failed to parse the kubeconfig's certificate authorities", e);
        }
    }
}
