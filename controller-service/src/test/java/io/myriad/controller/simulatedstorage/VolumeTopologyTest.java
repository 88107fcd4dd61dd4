package io.myriad.controller.simulatedstorage;

import java.util.Map;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static io.myriad.controller.model.Samples.json;
import static org.assertj.core.api.Assertions.assertThat;

class VolumeTopologyTest {
    private static final JsonNode ALLOWED = json(
            """
                    {'terms': [{'matchLabelExpressions': [{'key': 'zone', 'values': ['a', 'b']}, {'key': 'rack', 'values': ['1', '2']}]},
                               {'matchLabelExpressions': [{'key': 'region', 'values': ['r']}]}]}""")
            .path("terms");

    @Test
    void theClaimsOfAStatefulSetGetEachAllowedCombinationInTurn() {
        assertThat(IntStream.range(0, 5).mapToObj(i -> VolumeTopology.choose("data-db-" + i, ALLOWED, null)))
                .containsExactlyInAnyOrder(Map.of("zone", "a", "rack", "1"), Map.of("zone", "a", "rack", "2"),
                        Map.of("zone", "b", "rack", "1"), Map.of("zone", "b", "rack", "2"), Map.of("region", "r"));
    }

    @Test
    void theClaimsOfOnePodOfAStatefulSetGetTheSameTopology() {
        assertThat(IntStream.range(0, 10).mapToObj(i -> VolumeTopology.choose("v" + i + "-db-3", ALLOWED, null))
                .distinct()).hasSize(1);
    }

    @Test
    void otherClaimsAreSpreadByName() {
        assertThat(IntStream.range(0, 20).mapToObj(i -> VolumeTopology.choose("claim" + i, ALLOWED, null)).distinct())
                .hasSize(5);
    }

    @Test
    void theSelectedNodeDecidesTheKeysThatTheClassNames() {
        assertThat(VolumeTopology.choose("data", ALLOWED,
                Map.of("myriad.io/simulated", "true", "zone", "b", "rack", "1", "other", "x")))
                .isEqualTo(Map.of("myriad.io/simulated", "true", "zone", "b", "rack", "1"));
    }

    @Test
    void aSelectedNodeThatTheClassDoesNotAllowIsIgnored() {
        assertThat(VolumeTopology.choose("data", ALLOWED, Map.of("zone", "c", "rack", "1")))
                .isEqualTo(VolumeTopology.choose("data", ALLOWED, null));
    }
}
