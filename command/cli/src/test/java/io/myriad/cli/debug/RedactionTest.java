package io.myriad.cli.debug;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

final class RedactionTest {

    @ParameterizedTest
    @ValueSource(strings = {"-----BEGIN PRIVATE KEY-----\nMEEChunter2\nAAAA==\n-----END PRIVATE KEY-----",
            "{\"key\": \"-----BEGIN EC PRIVATE KEY-----\\nhunter2\\n", "client-key-data: LS0tLS1CRUdJTihunter2",
            "rejected eyJhbGciOiJFUzI1NiJ9.eyJzdWIiOiJ4In0.hunter2", "join with abcdef.hunter2789abcdef now",
            "Authorization: Bearer hunter2-and-more", "--value-store=redis://:hunter2@cache:6379",
            "  - '--value-store=rediss://user:p@hunter2@cache/1'", "--spring.data.password=hunter2",
            "{\"token\":\"hunter2\"}", "secret: hunter2"})
    void masksCredentials(String text) {
        assertThat(Redaction.apply(text)).doesNotContain("hunter2").contains("[REDACTED]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--service-account-signing-key-file=/pki/sa.key", "--etcd-servers=https://store-1:2379",
            "apiserver_request_total{resource=\"secrets\",verb=\"GET\"} 3.0",
            "\tat io.myriad.control.informer.Reflector.run(Reflector.java:80)",
            "\tat java.base@25.0.3/sun.nio.ch.EPoll.wait(Native Method)", "Created secret default/key"})
    void keepsOtherText(String text) {
        assertThat(Redaction.apply(text)).isEqualTo(text);
    }
}
