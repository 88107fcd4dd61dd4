package io.myriad.bench.rollout;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.bench.StoredObjects;

import static org.assertj.core.api.Assertions.assertThat;

final class TeamTest {
    private final Team team = new Team(new StoredObjects("bench"), "team-3", 3);

    @Test
    void hasTwoHundredPodsInSixteenWorkloads() {
        List<JsonNode> objects = team.creations().stream().<JsonNode>map(Team.Creation::object).toList();

        assertThat(objects.stream().mapToInt(object -> object.at("/spec/replicas").asInt(0)).sum()).isEqualTo(200);
        assertThat(objects.stream().collect(Collectors.groupingBy(object -> object.path("kind").asString(),
                Collectors.counting()))).isEqualTo(Map.of("Namespace", 1L, "ResourceQuota", 1L, "Deployment", 14L,
                        "StatefulSet", 2L, "HorizontalPodAutoscaler", 4L, "CronJob", 1L, "Service", 16L,
                        "PodDisruptionBudget", 16L, "ConfigMap", 16L, "Secret", 16L));
        assertThat(team.creations()).map(creation -> creation.collection()
                .named(creation.object().at("/metadata/name").asString())).containsAll(team.workloads());
    }

    @Test
    void reservesAVolumeForEachClaimOfItsStatefulSets() {
        List<String> claims = team.creations().stream().map(Team.Creation::object)
                .filter(object -> object.has("spec") && object.path("spec").has("volumeClaimTemplates"))
                .flatMap(set -> IntStream.range(0, set.at("/spec/replicas").asInt())
                        .mapToObj(ordinal -> set.at("/spec/volumeClaimTemplates/0/metadata/name").asString() + "-"
                                + set.at("/metadata/name").asString() + "-" + ordinal))
                .toList();

        assertThat(team.volumes()).hasSize(6).map(volume -> volume.object().at("/spec/claimRef/name").asString())
                .isEqualTo(claims);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "observedGeneration": 2, "replicas": 2, "updatedReplicas": 2, "readyReplicas": 2 | true
            "observedGeneration": 1, "replicas": 2, "updatedReplicas": 2, "readyReplicas": 2 | false
            "observedGeneration": 2, "replicas": 3, "updatedReplicas": 2, "readyReplicas": 2 | false
            "observedGeneration": 2, "replicas": 2, "updatedReplicas": 1, "readyReplicas": 2 | false
            "observedGeneration": 2, "replicas": 2, "updatedReplicas": 2, "readyReplicas": 1 | false
            """)
    void aWorkloadIsCompleteWithOnlyReadyPodsOfItsTemplate(String status, boolean complete) {
        JsonNode workload = JsonMapper.shared().readTree(
                "{\"metadata\": {\"generation\": 2}, \"spec\": {\"replicas\": 2}, \"status\": {" + status + "}}");
        assertThat(WorkloadStates.State.of(workload).complete()).isEqualTo(complete);
    }
}
