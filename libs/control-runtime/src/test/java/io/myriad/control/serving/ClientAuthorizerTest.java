package io.myriad.control.serving;

import java.math.BigInteger;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.Credential;
import io.myriad.control.client.TransportException;
import io.myriad.control.serving.ClientAuthorizer.Access;
import io.myriad.control.serving.ClientAuthorizer.Decision;

import static org.assertj.core.api.Assertions.assertThat;

class ClientAuthorizerTest {
    private static final Access METRICS = Access.toRead("/metrics");

    private final List<ObjectNode> asked = new ArrayList<>();
    private long now;
    private boolean down;
    private final ClientAuthorizer authorizer = new ClientAuthorizer(this::review, () -> now);

    /** Knows the token {@code good}, and allows what the group {@code system:monitoring} asks for. */
    private ObjectNode review(GroupVersionResource resource, ObjectNode review) {
        if (down) {
            throw new TransportException("connection refused", false, null);
        }
        asked.add(review);
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        ObjectNode status = answer.putObject("status");
        if (resource.resource().equals("tokenreviews")) {
            if (review.path("spec").path("token").asString().equals("good")) {
                status.put("authenticated", true).putObject("user").put("username", "prometheus").putArray("groups")
                        .add("system:monitoring");
            }
        } else {
            status.put("allowed", review.path("spec").path("groups").toString().contains("\"system:monitoring\""));
        }
        return answer;
    }

    @Test
    void asksForTheUserOfACertificate() {
        CertificateAuthority authority = CertificateAuthority.create("test", Clock.systemUTC());
        assertThat(authorizer.authorize(authority.issueClient("prometheus", List.of("system:monitoring")).certificate(),
                null, METRICS)).isEqualTo(Decision.YES);
        assertThat(asked.getFirst().path("spec").path("user").asString()).isEqualTo("prometheus");
        assertThat(asked.getFirst().path("spec").path("nonResourceAttributes").path("path").asString())
                .isEqualTo("/metrics");
        assertThat(authorizer.authorize(authority.issueClient("other", List.of()).certificate(), null, METRICS))
                .isEqualTo(Decision.NO);
    }

    @Test
    void keepsAllGroupsThatShareOnePartOfTheSubject() throws Exception {
        Credential key = CertificateAuthority.create("test", Clock.systemUTC()).credential();
        X500Name subject = new X500Name("O=developers+O=system:monitoring,CN=prometheus");
        X509Certificate certificate = new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(subject,
                        BigInteger.ONE, new Date(0), new Date(0), subject, key.certificate().getPublicKey())
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(key.privateKey())));

        assertThat(authorizer.authorize(certificate, null, METRICS)).isEqualTo(Decision.YES);
        assertThat(asked.getFirst().path("spec").path("groups")).hasSize(3);
    }

    @Test
    void asksWhoseATokenIs() {
        assertThat(authorizer.authorize(null, "good", METRICS)).isEqualTo(Decision.YES);
        assertThat(authorizer.authorize(null, "bad", METRICS)).isEqualTo(Decision.UNKNOWN_CLIENT);
        assertThat(authorizer.authorize(null, null, METRICS)).isEqualTo(Decision.UNKNOWN_CLIENT);
    }

    @Test
    void whatAClientMayDoIsNotWhatItMayRead() {
        authorizer.authorize(null, "good", METRICS);
        authorizer.authorize(null, "good", Access.ofNode("node-0", "get", "stats"));

        assertThat(asked.getLast().path("spec").path("resourceAttributes").path("subresource").asString())
                .isEqualTo("stats");
    }

    @Test
    void asksAgainAfterTenSeconds() {
        authorizer.authorize(null, "good", METRICS);
        int reviews = asked.size();
        now += TimeUnit.SECONDS.toNanos(9);
        assertThat(authorizer.authorize(null, "good", METRICS)).isEqualTo(Decision.YES);
        assertThat(asked).hasSize(reviews);
        now += TimeUnit.SECONDS.toNanos(2);
        authorizer.authorize(null, "good", METRICS);
        assertThat(asked).hasSizeGreaterThan(reviews);
    }

    @Test
    void whatWasAnsweredHoldsWhileNobodyAnswers() {
        authorizer.authorize(null, "good", METRICS);
        authorizer.authorize(null, "bad", METRICS);
        down = true;
        now += TimeUnit.MINUTES.toNanos(5);
        assertThat(authorizer.authorize(null, "good", METRICS)).isEqualTo(Decision.YES);
        assertThat(authorizer.authorize(null, "bad", METRICS)).isEqualTo(Decision.UNKNOWN_CLIENT);
        assertThat(authorizer.authorize(null, "new", METRICS)).isEqualTo(Decision.NOT_ANSWERED);
    }
}
