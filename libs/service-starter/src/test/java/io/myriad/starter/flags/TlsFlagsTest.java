package io.myriad.starter.flags;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.certificates.TlsRules;
import io.myriad.flags.InvalidFlagException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class TlsFlagsTest {
    @Test
    void oldVersionsAndInsecureSuitesAreAcceptedButNotOffered() {
        TlsRules rules = TlsFlags.rules("VersionTLS10",
                List.of("TLS_RSA_WITH_AES_256_GCM_SHA384", "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305"));

        assertThat(rules.protocols()).containsExactly("TLSv1.3", "TLSv1.2");
        assertThat(rules.ciphers()).containsExactly("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384",
                "TLS_CHACHA20_POLY1305_SHA256", "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256");
    }

    @Test
    void withoutASuiteOfItsOwnTls12IsOff() {
        assertThat(TlsFlags.rules("", List.of("TLS_AES_128_GCM_SHA256")).protocols()).containsExactly("TLSv1.3");
        assertThat(TlsFlags.rules("VersionTLS13", List.of("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256")).protocols())
                .containsExactly("TLSv1.3");
    }

    @ParameterizedTest
    @CsvSource({"TLS1.3, TLS_AES_128_GCM_SHA256, --tls-min-version", "VersionTLS13, AES, --tls-cipher-suites",
            "VersionTLS12, TLS_RSA_WITH_RC4_128_SHA, at least one secure suite"})
    void aWrongValueIsNamed(String version, String suite, String message) {
        assertThatThrownBy(() -> TlsFlags.rules(version, List.of(suite))).isInstanceOf(InvalidFlagException.class)
                .hasMessageContaining(message);
    }
}
