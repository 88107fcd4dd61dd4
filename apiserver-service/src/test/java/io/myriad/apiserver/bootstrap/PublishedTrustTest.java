package io.myriad.apiserver.bootstrap;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.Pem;

import static org.assertj.core.api.Assertions.assertThat;
final class PublishedTrustTest {
    private static final String CA = "requestheader-client-ca-file";
    private static final String NAMES = "requestheader-allowed-names";

    @Test
    void serversWithDifferentSettingsAgreeOnTheUnion() {
        Map<String, String> first = Map.of(CA, pem("old"), NAMES, "[\"a\"]");
        Map<String, String> second = Map.of(CA, pem("new"), NAMES, "[\"b\"]");
        Map<String, String> both = merge(first, second);
        assertThat(both).isEqualTo(Map.of(CA, pem("old") + pem("new"), NAMES, "[\"a\",\"b\"]"));
        assertThat(List.of(merge(both, first), merge(both, second))).containsOnly(both);
    }

    @Test
    void garbageIsReplaced() {
        Map<String, String> own = Map.of(CA, pem("own"), NAMES, "[\"a\"]");
        assertThat(merge(Map.of(CA, "garbage", NAMES, "["), own)).isEqualTo(own);
    }

    @Test
    void dropsTheCertificatesOfOtherServersWhenTheyHaveExpired() {
        X509Certificate old = CertificateAuthority.create("old", InstantSource.system()).credential().certificate();
        JsonNode stored = JsonMapper.shared().valueToTree(Map.of(CA, Pem.encode(old)));
        Instant end = old.getNotAfter().toInstant();
        String own = Pem.encode(CertificateAuthority.create("new", InstantSource.system()).credential().certificate());
        assertThat(PublishedTrust.merge(stored, Map.of(CA, own), end)).containsEntry(CA, Pem.encode(old) + own);
        assertThat(PublishedTrust.merge(stored, Map.of(CA, own), end.plusSeconds(3_600))).containsEntry(CA, own);
    }

    private static Map<String, String> merge(Map<String, String> stored, Map<String, String> own) {
        return PublishedTrust.merge(JsonMapper.shared().valueToTree(stored), own, Instant.EPOCH);
    }

    private static String pem(String content) {
        return "-----BEGIN CERTIFICATE-----\n" + content + "\n-----END CERTIFICATE-----\n";
    }
}
