package io.myriad.model.simulation;

import java.time.Instant;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class QuantityWaveTest {
    private static String at(String wave, int seconds) {
        return QuantityWave.parse(wave).at(Instant.ofEpochSecond(seconds)).canonical();
    }

    @Test
    void findsWhenALimitIsFirstExceeded() {
        QuantityWave rising = QuantityWave.parse("100..300/100s");
        assertThat(rising.firstAbove(200, 0)).isEqualTo(25_000);
        assertThat(rising.firstAbove(200, 40_000)).isEqualTo(40_000);
        assertThat(rising.firstAbove(200, 80_000)).isEqualTo(125_000);
        assertThat(rising.firstAbove(300, 0)).isEqualTo(Long.MAX_VALUE);
        assertThat(QuantityWave.parse("300..100/100s").firstAbove(250, 50_000)).isEqualTo(87_500);
    }

    @Test
    void aQuantityIsAlwaysTheSame() {
        assertThat(at("250m", 0)).isEqualTo("250m");
        assertThat(at("64Mi", 77)).isEqualTo("64Mi");
    }

    @Test
    void aWaveRisesAndFallsBackWithinItsPeriod() {
        assertThat(at("100m..500m/10m", 0)).isEqualTo("100m");
        assertThat(at("100m..500m/10m", 150)).isEqualTo("300m");
        assertThat(at("100m..500m/10m", 300)).isEqualTo("500m");
        assertThat(at("100m..500m/10m", 450)).isEqualTo("300m");
        assertThat(at("100m..500m/10m", 600)).isEqualTo("100m");
        assertThat(at("0..1Gi/1m", 15)).isEqualTo("512Mi");
        assertThat(at("1Gi..0/1m", 0)).isEqualTo("1Gi");
    }

    @Test
    void aMeterCountsWhatAWaveGives() {
        QuantityWave wave = QuantityWave.parse("100m..500m/10m");
        Instant start = Instant.ofEpochSecond(6_000);

        assertThat(wave.sum(start, start.plusSeconds(600))).isEqualTo(180);
        assertThat(wave.sum(start, start.plusSeconds(150))).isEqualTo(30);
        assertThat(wave.sum(start.plusSeconds(300), start.plusSeconds(450))).isEqualTo(60);
        assertThat(QuantityWave.parse("250m").sum(start, start.plusSeconds(4))).isEqualTo(1);
    }

    @Test
    void aWaveNeedsTwoQuantitiesAndAPeriod() {
        for (String wrong : new String[]{"100m..500m", "100m..500m/", "100m..500m/0s", "..500m/1m", "100m../1m", "much",
                "100m..500m/10"}) {
            assertThatThrownBy(() -> QuantityWave.parse(wrong)).as(wrong).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
