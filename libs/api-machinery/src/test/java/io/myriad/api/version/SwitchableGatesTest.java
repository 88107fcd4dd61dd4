package io.myriad.api.version;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.myriad.api.schema.Field;
import io.myriad.api.schema.Schema;

import static org.assertj.core.api.Assertions.assertThat;

/** A gate that can be switched either changes something, or is documented not to. */
class SwitchableGatesTest {
    @Test
    void theGatesThatNoCodeOrFieldDependsOnAreListed() {
        Set<String> used = Stream.concat(Stream.of(Feature.values()).map(Feature::gate),
                Schema.builtin().types().stream().flatMap(type -> type.fields().stream()).map(Field::gate))
                .collect(Collectors.toSet());
        List<String> listed = GatesWithoutEffect.names().stream().filter(GateTable.names()::contains).toList();

        assertThat(
                GateTable.names().stream().filter(gate -> GateTable.differs(gate) || Features.ALWAYS_OFF.contains(gate))
                        .filter(gate -> !used.contains(gate)))
                .containsExactlyInAnyOrderElementsOf(listed);
    }

    @Test
    void eachGateWithoutEffectGetsOneWarning() {
        assertThat(GatesWithoutEffect.warnings(List.of("HPAScaleToZero=true,kube:NativeHistograms=true",
                "NativeHistograms, MemoryQoS = false", "", "APIServerTracing=true"))).containsExactly(
                        "the feature gate NativeHistograms has no effect: Myriad lacks this feature",
                        "the feature gate MemoryQoS has no effect: it belongs to the kubelet or kube-proxy",
                        "the feature gate APIServerTracing has no effect: Myriad lacks this feature");
    }

    @Test
    void aGateWithoutEffectIsNeverReportedAsEnabled() {
        for (KubernetesVersion version : KubernetesVersion.SUPPORTED) {
            assertThat(Features.ofFlags(List.of(version.toString()), List.of("WatchListClient=true")).states())
                    .filteredOn(Features.State::enabled).extracting(Features.State::name).isNotEmpty()
                    .doesNotContainAnyElementsOf(GatesWithoutEffect.names());
        }
    }
}
