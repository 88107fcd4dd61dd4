package io.myriad.bench;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.myriad.terminal.UserError;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class SettingsTest {
    @Test
    void hasTheDefaultsOfItsLoad() {
        Settings settings = Settings.parse(List.of("LEASE", "rate=20", "keep=true", "kubeconfig=/a=b"));

        assertThat(settings.get(LoadOption.RATE)).isEqualTo(20);
        assertThat(settings.get(LoadOption.DURATION)).isEqualTo(10_000);
        assertThat(settings.isSet(Settings.KEEP)).isTrue();
        assertThat(settings.isSet(Settings.JSON)).isFalse();
        assertThat(settings.file(Settings.KUBECONFIG)).hasToString("/a=b");
    }

    @Test
    void passesOnToAnotherLoadWhatThatKnows() {
        Settings settings = Settings.parse(List.of("COMPARE", "duration=2s", "pods=50")).of(Load.LEASE);

        assertThat(settings.get(LoadOption.DURATION)).isEqualTo(2_000);
        assertThat(settings.get(LoadOption.RATE)).isEqualTo(500);
        assertThat(settings.get(LoadOption.PODS)).isZero();
        assertThat(Settings.parse(List.of("COMPARE", "rate=300")).of(Load.LEASE).get(LoadOption.RATE)).isEqualTo(300);
    }

    @Test
    void saysWhatItExpects() {
        assertThat(LoadOption.DURATION.parse("1m30s")).isEqualTo(90_000);
        assertThatThrownBy(() -> LoadOption.DURATION.parse("25h")).isInstanceOf(UserError.class)
                .hasMessage("--duration: '25h' is not a duration up to 24h, such as 30s");
        assertThatThrownBy(() -> LoadOption.RATE.parse("0")).isInstanceOf(UserError.class)
                .hasMessage("--rate: '0' is not a number from 1 to 20000");
        assertThat(LoadOption.PODS.parse("0")).isZero();
    }
}
