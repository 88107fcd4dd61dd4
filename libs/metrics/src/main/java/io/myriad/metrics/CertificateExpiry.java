package io.myriad.metrics;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/** Reports when the certificates of a service expire. */
public record CertificateExpiry(MeterRegistry registry) {
    /**
     * Registers the earliest expiry of some certificates.
     *
     * @param usage what they are for. For certificate authorities it ends in {@code -ca}, which the alerts rely on
     * @param certificates supplies the current chain or bundle at each scrape; the value is NaN while it is empty
     */
    public void report(String usage, Supplier<List<X509Certificate>> certificates) {
        Gauge.builder("myriad_certificate_expiration_timestamp_seconds", () -> certificates.get().stream()
                .mapToDouble(certificate -> (double) certificate.getNotAfter().toInstant().getEpochSecond()).min()
                .orElse(Double.NaN)).tag("usage", usage).register(registry);
    }
}
