package io.myriad.apiserver.client;

import java.security.cert.X509Certificate;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * Counts webhook server certificates that lack subject alternative names or are signed with SHA-1, as kube-apiserver
 * does.
 */
public final class X509Metrics implements Consumer<X509Certificate[]>, MeterBinder {
    private static final String ALTERNATIVE_NAMES = "2.5.29.17";

    private final LongAdder missingSan = new LongAdder();
    private final LongAdder sha1 = new LongAdder();

    @Override
    public void bindTo(MeterRegistry registry) {
        FunctionCounter.builder("apiserver_webhooks_x509_missing_san_total", missingSan, LongAdder::sum)
                .register(registry);
        FunctionCounter.builder("apiserver_webhooks_x509_insecure_sha1_total", sha1, LongAdder::sum)
                .register(registry);
    }

    /** Inspects a chain that a server presented, leaf first. */
    @Override
    public void accept(X509Certificate[] chain) {
        if (chain[0].getExtensionValue(ALTERNATIVE_NAMES) == null) {
            missingSan.increment();
        }
        for (X509Certificate certificate : chain) {
            // The signature of a self-signed root is never verified.
            if (certificate.getSigAlgName().startsWith("SHA1")
                    && !certificate.getIssuerX500Principal().equals(certificate.getSubjectX500Principal())) {
                sha1.increment();
                return;
            }
        }
    }
}
