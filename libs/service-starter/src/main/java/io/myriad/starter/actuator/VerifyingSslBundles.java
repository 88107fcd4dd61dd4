package io.myriad.starter.actuator;

import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslManagerBundle;

import io.myriad.certificates.TrustedAuthorities;

/** Spring Boot's SSL bundles with Myriad's trust manager, so that the management port verifies clients as all others do. */
record VerifyingSslBundles(SslBundles bundles) implements SslBundles {
    @Override
    public SslBundle getBundle(String name) {
        return verifying(bundles.getBundle(name));
    }

    @Override
    public void addBundleUpdateHandler(String name, Consumer<SslBundle> handler) {
        bundles.addBundleUpdateHandler(name, bundle -> handler.accept(verifying(bundle)));
    }

    @Override
    public void addBundleRegisterHandler(BiConsumer<String, SslBundle> handler) {
        bundles.addBundleRegisterHandler((name, bundle) -> handler.accept(name, verifying(bundle)));
    }

    @Override
    public List<String> getBundleNames() { return bundles.getBundleNames(); }

    private static SslBundle verifying(SslBundle bundle) {
        KeyStore trustStore = bundle.getStores().getTrustStore();
        TrustedAuthorities trust = trustStore == null
                ? TrustedAuthorities.ofSystem()
                : TrustedAuthorities.of(certificates(trustStore));
        return SslBundle.of(bundle.getStores(), bundle.getKey(), bundle.getOptions(), bundle.getProtocol(),
                SslManagerBundle.of(bundle.getManagers().getKeyManagerFactory(),
                        SslManagerBundle.from(trust).getTrustManagerFactory()));
    }

    private static List<X509Certificate> certificates(KeyStore store) {
        try {
            List<X509Certificate> certificates = new ArrayList<>();
            for (String alias : Collections.list(store.aliases())) {
                if (store.getCertificate(alias) instanceof X509Certificate certificate) {
                    certificates.add(certificate);
                }
            }
            return certificates;
        } catch (KeyStoreException e) {
            throw new IllegalStateException("cannot read the trust store of the management port", e);
        }
    }
}
