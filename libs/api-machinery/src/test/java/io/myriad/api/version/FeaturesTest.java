package io.myriad.api.version;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class FeaturesTest {
    private static Features of(String version, String... gates) {
        return Features.ofFlags(List.of(version), List.of(gates));
    }

    /** Fails for a misspelt name, and for a constant that is no longer needed after a version was dropped. */
    @ParameterizedTest
    @EnumSource
    void eachFeatureDiffersBetweenTheVersions(Feature feature) {
        assertThat(KubernetesVersion.SUPPORTED.stream().map(version -> Features.of(version).isEnabled(feature)))
                .contains(true, false);
    }

    @Test
    void switchesAGateWhoseDefaultDiffers() {
        assertThat(of("1.34").isEnabled(Feature.HPA_SCALE_TO_ZERO)).isFalse();
        assertThat(of("kube=1.34", "kube:HPAScaleToZero=true").isEnabled(Feature.HPA_SCALE_TO_ZERO)).isTrue();
        assertThat(of("1.37", "HPAScaleToZero=false").isEnabled(Feature.HPA_SCALE_TO_ZERO)).isFalse();
        assertThat(of("1.37", "HPAScaleToZero=true", "CBORServingAndStorage=false")).isEqualTo(Features.LATEST);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1.33 | HPAScaleToZero=true        | use 1.34 to 1.37
            1.38 | HPAScaleToZero=true        | use 1.34 to 1.37
            1.37 | CBORServingAndStorage=true | only if its default differs
            1.37 | ImageVolume=false          | locked in Kubernetes 1.37
            1.34 | HPAGeneration=true         | 1.34 does not have this gate
            1.37 | Colour=true                | unknown feature gate: Colour
            1.37 | RetainedEndpoints=false    | unknown feature gate
            1.37 | HPAScaleToZero=maybe       | KEY=true or KEY=false
            """)
    void refusesWhatItCannotServe(String version, String gate, String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> of(version, gate)).withMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"v1.31.4-eks-2d5f260, 1.34", "v1.35.1+k3s1, 1.35", "1.36, 1.36", "v1.40.0, 1.37"})
    void findsTheNearestVersion(String source, String nearest) {
        assertThat(KubernetesVersion.nearest(source)).map(KubernetesVersion::toString).hasValue(nearest);
    }
}
