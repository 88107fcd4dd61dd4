package io.myriad.certificates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** A renewal replaces the key and the certificate one after the other. */
final class RenewalTest {
    private final CertificateAuthority authority = CertificateAuthority.create("test-ca", InstantSource.system());
    private final Credential first = authority.issueClient("me", List.of());
    private final Credential renewed = authority.issueClient("me", List.of());
    private Path certificate;
    private Path key;

    @BeforeEach
    void write(@TempDir Path directory) throws IOException {
        certificate = directory.resolve("client.crt");
        key = directory.resolve("client.key");
        first.write(certificate, key);
    }

    @Test
    void handshakesGetTheRenewedPairOnceItIsComplete() throws IOException {
        AtomicLong now = new AtomicLong();
        ReloadingKeyManager keys = new ReloadingKeyManager(certificate, key, now::get);
        String[] types = {first.privateKey().getAlgorithm()};

        Files.writeString(key, renewed.privateKeyPem());
        now.addAndGet(Reloaded.INTERVAL.toNanos());
        String during = keys.chooseEngineClientAlias(types, null, null);
        Files.writeString(certificate, renewed.certificatePem());
        now.addAndGet(Reloaded.INTERVAL.toNanos());
        String after = keys.chooseEngineClientAlias(types, null, null);

        assertThat(keys.getCertificateChain(during)).containsExactly(first.certificate());
        assertThat(KeyPairs.belongTogether(keys.getPrivateKey(during), first.certificate().getPublicKey())).isTrue();
        assertThat(keys.getCertificateChain(after)).containsExactly(renewed.certificate());
        assertThat(KeyPairs.belongTogether(keys.getPrivateKey(after), renewed.certificate().getPublicKey())).isTrue();
    }

    @Test
    void monitoringSeesWhatTheServiceUses() throws IOException {
        Map<String, Supplier<List<X509Certificate>>> reported = new HashMap<>();
        new CertificateFiles(reported::put).credential("client", certificate, key).credential("none", null, null)
                .authorities("reloaded-ca", certificate).fixedAuthorities("fixed-ca", certificate);
        assertThat(reported).containsOnlyKeys("client", "reloaded-ca", "fixed-ca");
        assertThat(reported.get("client").get()).containsExactly(first.certificate());

        Files.writeString(certificate, renewed.certificatePem());
        assertThat(reported.get("client").get()).containsExactly(first.certificate());
        Files.writeString(key, renewed.privateKeyPem());
        assertThat(reported.get("client").get()).containsExactly(renewed.certificate());
        assertThat(reported.get("reloaded-ca").get()).containsExactly(renewed.certificate());
        assertThat(reported.get("fixed-ca").get()).containsExactly(first.certificate());
    }
}
