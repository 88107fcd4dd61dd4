package io.myriad.bench.storm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import io.myriad.terminal.UserError;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class AgentTest {
    @TempDir
    private Path directory;

    private Agent read(String text) throws IOException {
        return Agent.read(Files.writeString(directory.resolve("agent.yaml"), text));
    }

    @ParameterizedTest
    @EnumSource
    void everyBuiltInStormIsAValidAgent(Storm storm) {
        assertThat(Agent.of(storm).requests()).isNotEmpty();
    }

    @Test
    void eachCopyGetsItsNodeAndWritesOnlyToTheStormsNamespace() throws IOException {
        Agent agent = read(
                """
                        \uFEFFrequests:\r
                        - {verb: list, resource: pods, fieldSelector: spec.nodeName=$(NODE_NAME), every: 30s}\r
                        - {verb: update, apiVersion: coordination.k8s.io/v1, resource: leases, name: a, every: 10s, object: {kind: Lease}}\r
                        """);
        Copy copy = new Copy(7, "node-7", "storm");
        AgentRequest list = agent.requests().getFirst();
        assertThat(copy.selection(list).fieldSelector()).isEqualTo("spec.nodeName=node-7");
        assertThat(list.every()).isEqualTo(Duration.ofSeconds(30));
        assertThat(agent.requests()).map(request -> copy.collection(request).text()).containsExactly("/api/v1/pods",
                "/apis/coordination.k8s.io/v1/namespaces/storm/leases");
        assertThat(agent.isUnpaced()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            requests: []                                                                     | requests must be a list
            request: []                                                                      | request is not expected
            requests: [pods]                                                                 | requests[0].verb must be one of
            requests: [{verb: list}]                                                         | requests[0].resource must be
            requests: [{verb: list, resource: pods, every: 30}]                              | every must be a string
            requests: [{verb: list, resource: pods, every: soon}]                            | every must be a duration
            requests: [{verb: list, resource: pods, limit: -1}]                              | limit must be a number
            requests: [{verb: watch, resource: pods, gzip: true}]                            | gzip is not expected
            requests: [{verb: watch, resource: pods, reopen: true, resume: true}]            | resume excludes reopen
            requests: [{verb: create, resource: pods, name: a}]                              | object must be an object
            requests: [{verb: create, resource: pods, name: a, object: {kind: P, metadata: 1}}] | object must be an object
            requests: [{verb: update, resource: pods, namespace: kube-system}]               | namespace is not expected
            {requests: [{verb: list, resource: pods}], change: {verb: list, resource: pods}} | change must be a write
            requests: [                                                                      | agent.yaml
            """)
    void aMistakeIsNamed(String text, String message) {
        assertThatThrownBy(() -> read(text)).isInstanceOf(UserError.class).hasMessageContaining("agent.yaml")
                .hasMessageContaining(message);
    }
}
