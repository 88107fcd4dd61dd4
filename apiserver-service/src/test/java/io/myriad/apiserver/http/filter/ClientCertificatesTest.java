package io.myriad.apiserver.http.filter;

import java.math.BigInteger;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.security.auth.x500.X500Principal;

import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.apiserver.authentication.Authenticator;
import io.myriad.apiserver.authentication.CertificateAuthenticator;
import io.myriad.apiserver.authentication.User;
import io.myriad.certificates.KeyPairs;

import static org.assertj.core.api.Assertions.assertThat;

/** Which certificates are taken from clients, front proxies included, and whom they name: as Go's verifier does it. */
class ClientCertificatesTest {
    private static final Instant NOW = Instant.now();

    private final KeyPair keys = KeyPairs.generate();

    private X509Certificate certificate(String subject, String issuer, boolean authority, String purpose)
            throws Exception {
        JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(new X500Principal(issuer),
                BigInteger.valueOf(subject.hashCode() & 0xffff), Date.from(NOW.minus(Duration.ofHours(1))),
                Date.from(NOW.plus(Duration.ofHours(1))), new X500Principal(subject), keys.getPublic());
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(authority));
        @Nullable
        KeyPurposeId id = switch (purpose) {
            case "client" -> KeyPurposeId.id_kp_clientAuth;
            case "server" -> KeyPurposeId.id_kp_serverAuth;
            case "any" -> KeyPurposeId.anyExtendedKeyUsage;
            default -> null;
        };
        if (id != null) {
            builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(id));
        }
        return new JcaX509CertificateConverter().getCertificate(
                builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
    }

    @ParameterizedTest(name = "root {0}, intermediate {1}, leaf {2}: {3}")
    @CsvSource({"-,-,client,true", "-,-,any,true", "-,-,-,true", "-,-,server,false", "-,server,client,false",
            "server,-,client,false", "client,any,client,true"})
    void allOfTheChainMustBeForClients(String root, String intermediate, String leaf, boolean taken) throws Exception {
        List<X509Certificate> roots = List.of(certificate("CN=root", "CN=root", true, root));
        ClientCertificates certificates = new ClientCertificates(() -> roots, InstantSource.fixed(NOW));
        assertThat(certificates.verify(List.of(certificate("CN=x", "CN=between", false, leaf),
                certificate("CN=between", "CN=root", true, intermediate)))).isEqualTo(taken);
    }

    @Test
    void aResultHoldsOnlyForTheSameIntermediates() throws Exception {
        List<X509Certificate> roots = List.of(certificate("CN=root", "CN=root", true, "-"));
        ClientCertificates certificates = new ClientCertificates(() -> roots, InstantSource.fixed(NOW));
        X509Certificate leaf = certificate("CN=x", "CN=between", false, "client");

        assertThat(certificates.verify(List.of(leaf))).isFalse();
        assertThat(certificates.verify(List.of(leaf, certificate("CN=between", "CN=root", true, "-")))).isTrue();
        assertThat(certificates.verify(List.of(leaf))).isFalse();
    }

    @Test
    void aWrongClockIsForgottenWithItsResults() throws Exception {
        List<X509Certificate> chain = List.of(certificate("CN=x", "CN=root", false, "client"));
        List<X509Certificate> roots = List.of(certificate("CN=root", "CN=root", true, "-"));
        AtomicReference<Instant> clock = new AtomicReference<>(NOW.plus(Duration.ofHours(2)));
        ClientCertificates certificates = new ClientCertificates(() -> roots, () -> clock.get());
        assertThat(certificates.verify(chain)).as("expired").isFalse();
        clock.set(NOW);
        assertThat(certificates.verify(chain)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"59,true", "61,false", "-61,false"})
    void aCachedResultEndsWithTheCertificatesValidity(long minutes, boolean valid) throws Exception {
        List<X509Certificate> chain = List.of(certificate("CN=x", "CN=root", false, "client"));
        List<X509Certificate> roots = List.of(certificate("CN=root", "CN=root", true, "-"));
        AtomicReference<Instant> clock = new AtomicReference<>(NOW);
        ClientCertificates certificates = new ClientCertificates(() -> roots, () -> clock.get());
        assertThat(certificates.verify(chain)).isTrue();
        clock.set(NOW.plus(Duration.ofMinutes(minutes)));
        assertThat(certificates.verify(chain)).isEqualTo(valid);
    }

    @Test
    void otherAuthoritiesCountAtOnce() throws Exception {
        List<X509Certificate> chain = List.of(certificate("CN=x", "CN=root", false, "client"));
        AtomicReference<List<X509Certificate>> roots = new AtomicReference<>(List.of());
        ClientCertificates certificates = new ClientCertificates(() -> roots.get(), InstantSource.fixed(NOW));
        assertThat(certificates.verify(chain)).isFalse();
        roots.set(List.of(certificate("CN=root", "CN=root", true, "-")));
        assertThat(certificates.verify(chain)).isTrue();
        roots.set(List.of(certificate("CN=other", "CN=other", true, "-")));
        assertThat(certificates.verify(chain)).isFalse();
    }

    @ParameterizedTest(name = "{0}: {1} {2} {3}")
    @CsvSource(delimiter = '|', value = {"CN=x,O=b,O=a|x|a b|''", "CN=x+O=system:masters|x|system:masters|''",
            "CN=x,1.3.6.1.4.1.57683.2=u-1|x|''|u-1"})
    void everyAttributeOfTheSubjectCounts(String subject, String name, String groups, String uid) throws Exception {
        User user = new CertificateAuthenticator().authenticate(new Authenticator.Credentials(
                List.of(certificate(subject, "CN=root", false, "client")), null));
        assertThat(user).isNotNull();
        assertThat(user.name()).isEqualTo(name);
        assertThat(String.join(" ", user.groups())).isEqualTo(groups);
        assertThat(user.uid()).isEqualTo(uid);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"O=a", "CN=x,1.3.6.1.4.1.57683.2=u-1,1.3.6.1.4.1.57683.2=u-2"})
    void aSubjectThatNamesNobodyOrSeveralIsNone(String subject) throws Exception {
        assertThat(new CertificateAuthenticator().authenticate(new Authenticator.Credentials(
                List.of(certificate(subject, "CN=root", false, "client")), null))).isNull();
    }
}
