package io.myriad.check.model;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.check.Yaml;

import static org.assertj.core.api.Assertions.assertThat;

class SecretValuesTest {
    private final SecretValues secrets = new SecretValues();

    @BeforeEach
    void addSecret() {
        secrets.add(Yaml
                .manifests(
                        """
                                {apiVersion: v1, kind: Secret, metadata: {name: a}, data: {password: aHVudGVyMg==, invalid: "not base64!"},
                                 stringData: {user: app, empty: "", quoted: 'a"b/c d', key: "first line\\nsecond line\\n"}}
                                """)
                .getFirst().object());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            db://app:hunter2@host            | db://[secret]:[secret]@host
            {"password":"aHVudGVyMg=="}      | {"password":"[secret]"}
            map[user:[97 112 112]]           | map[user:[secret]]
            applied deployments.apps []      | applied deployments.apps []
            a\\"b/c d and a%22b%2Fc+d        | [secret] and [secret]
            key=first line\\nsecond line     | key=[secret]\\n[secret]
            illegal data: not base64!        | illegal data: [secret]
            Bearer eyJhbGciOiJF.eyJhdWQiOl.x | Bearer [secret]
            """)
    void masksEachSpelling(String text, String masked) {
        assertThat(secrets.mask(text)).isEqualTo(masked);
    }

    @Test
    void shorteningLeavesNoPartOfAValue() {
        assertThat(secrets.quote("is hunter2", 7)).isEqualTo("is [sec...");
    }
}
