package io.myriad.apiserver.kind.core.pod;

import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.yaml.YamlReader;

import static org.assertj.core.api.Assertions.assertThat;

class ContainerTransitionsTest {
    private static JsonNode spec(String policy, String containers) {
        return YamlReader.read(("restartPolicy: " + policy + "\ncontainers: [" + containers + "]\n")
                .getBytes(StandardCharsets.UTF_8));
    }

    private static String withRule(String name, String action, String operator) {
        return "{name: %s, restartPolicy: Never, restartPolicyRules: [{action: %s, exitCodes: {operator: %s, values: [42]}}]}"
                .formatted(name, action, operator);
    }

    @ParameterizedTest
    @CsvSource({"Always, , 0, true", "OnFailure, , 0, false", "OnFailure, , 1, true", "Never, , 1, false",
            "Never, OnFailure, 1, true", "Never, OnFailure, 0, false", "Never, Always, 0, true",
            "Always, Never, 1, false"})
    void aContainersPolicyWinsOverThePods(String pod, @Nullable String own, int exitCode, boolean restarts) {
        JsonNode spec = spec(pod, own == null ? "{name: c}" : "{name: c, restartPolicy: " + own + "}");
        assertThat(ContainerTransitions.mayRestart(spec, "containers", "c", exitCode)).isEqualTo(restarts);
    }

    @ParameterizedTest
    @CsvSource({"In, 42, true", "In, 41, false", "NotIn, 42, false", "NotIn, 41, true"})
    void aRuleHasToMatch(String operator, int exitCode, boolean restarts) {
        JsonNode spec = spec("Never", withRule("c", "Restart", operator));
        assertThat(ContainerTransitions.mayRestart(spec, "containers", "c", exitCode)).isEqualTo(restarts);
    }

    @ParameterizedTest
    @CsvSource({"RestartAllContainers, true", "Restart, false"})
    void anotherContainersRuleMayRestartAll(String action, boolean restarts) {
        JsonNode spec = spec("Never", "{name: c}, " + withRule("d", action, "In"));
        assertThat(ContainerTransitions.mayRestart(spec, "containers", "c", 0)).isEqualTo(restarts);
    }
}
