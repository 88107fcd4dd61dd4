package io.myriad.cli.token;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.terminal.Json;

import static org.assertj.core.api.Assertions.assertThat;

final class BootstrapTokenTest {
    private static final Instant END = Instant.parse("2026-12-22T10:00:00Z");

    @Test
    void isKeptAsKubeadmKeepsIt() {
        BootstrapToken token = new BootstrapToken("abcdef", "0123456789abcdef", Optional.of(END),
                List.of("authentication", "signing"), List.of("system:bootstrappers:kubeadm:default-node-token"), "");

        assertThat(Json.of(token.toSecret().get("data")).replaceAll("\\s", "")).isEqualTo("{"
                + "\"token-id\":\"YWJjZGVm\",\"token-secret\":\"MDEyMzQ1Njc4OWFiY2RlZg==\","
                + "\"expiration\":\"MjAyNi0xMi0yMlQxMDowMDowMFo=\","
                + "\"usage-bootstrap-authentication\":\"dHJ1ZQ==\",\"usage-bootstrap-signing\":\"dHJ1ZQ==\","
                + "\"auth-extra-groups\":\"c3lzdGVtOmJvb3RzdHJhcHBlcnM6a3ViZWFkbTpkZWZhdWx0LW5vZGUtdG9rZW4=\"}");
        assertThat(token.toSecret()).containsEntry("type", "bootstrap.kubernetes.io/token");
    }

    @Test
    void isReadAsItWasWritten() throws Exception {
        BootstrapToken token = BootstrapToken.forNodes(Optional.empty(), new Random(7));

        assertThat(BootstrapToken.ofSecret(tree(Json.of(token.toSecret())))).contains(token);
        assertThat(BootstrapToken.id(token.token())).contains(token.id());
        assertThat(BootstrapToken.id(token.id())).contains(token.id());
    }

    @Test
    void aSecretWithoutATokenIsNone() throws Exception {
        assertThat(BootstrapToken.ofSecret(tree("{\"data\":{\"token-id\":\"YWJjZGVm\"}}"))).isEmpty();
        assertThat(BootstrapToken.ofSecret(tree("{\"metadata\":null}"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "abcde", "abcdefg", "ABCDEF", "abcdef.", "abcdef.0123456789abcde", "abc ef", "../abc"})
    void refusesMalformedIds(String text) {
        assertThat(BootstrapToken.id(text)).isEmpty();
    }

    private static JsonNode tree(String json) {
        return JsonMapper.shared().readTree(json);
    }
}
