package io.myriad.apiserver.registry;

import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.kind.strategy.Strategy;

import static org.assertj.core.api.Assertions.assertThat;

class EmptyListUpdateTest {
    private final RegistryInMemory server = new RegistryInMemory(Set.of("horizontalpodautoscalers.autoscaling"),
            new AdmissionChain(List.of()), InstantSource.system());
    private final ServedResource autoscalers = server.resource("autoscaling", "v2", "horizontalpodautoscalers");

    private ObjectNode autoscaler(String currentMetrics) {
        return autoscalers
                .read("""
                        {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "a"},
                         "spec": {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "a"}, "maxReplicas": 3},
                         "status": {"desiredReplicas": 0, "currentMetrics": %s}}"""
                        .formatted(currentMetrics)
                        .getBytes(StandardCharsets.UTF_8))
                .object();
    }

    /** The expected entry is kube-apiserver's. */
    @Test
    void replacingNullWithAnEmptyListTakesOwnershipOfIt() {
        server.registry.create(autoscalers, autoscaler("null"), RegistryInMemory.request("a", "", "first"));
        server.registry.update(autoscalers, Strategy.Target.STATUS, autoscaler("[]"),
                RegistryInMemory.request("a", "status", "second"));

        ObjectNode stored = autoscalers.form()
                .decode(Objects.requireNonNull(autoscalers.storage().get("default", "a", "")));
        assertThat(stored.at("/metadata/managedFields/1/manager").asString("")).isEqualTo("second");
        assertThat(stored.at("/metadata/managedFields/1/fieldsV1").toString())
                .isEqualTo("{\"f:status\":{\"f:currentMetrics\":{}}}");
    }
}
