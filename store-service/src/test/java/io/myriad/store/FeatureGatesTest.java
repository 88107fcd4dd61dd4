package io.myriad.store;

import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.myriad.api.version.GatesWithoutEffect;
import io.myriad.store.server.options.FeatureGates;

import static org.assertj.core.api.Assertions.assertThat;

class FeatureGatesTest {
    @Test
    void aGateChangesTheOptionsOrIsListedAsHavingNoEffect() {
        Set<String> listed = GatesWithoutEffect.names();

        assertThat(FeatureGates.of("").on().keySet()).allSatisfy(
                gate -> assertThat(options(gate, true).equals(options(gate, false))).as(gate)
                        .isEqualTo(listed.contains(gate)));
    }

    private static String options(String gate, boolean on) {
        String required = gate.equals("LeaseCheckpointPersist") ? "LeaseCheckpoint=true," : "";
        return TestOptions.parse(Map.of(), "--initial-advertise-peer-urls=http://192.0.2.7:2380",
                "--feature-gates=" + required + gate + "=" + on).toString();
    }
}
