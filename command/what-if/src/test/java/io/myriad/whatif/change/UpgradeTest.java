package io.myriad.whatif.change;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.Workload;
import io.myriad.terminal.UserError;
import io.myriad.whatif.FakeSimulator;
import io.myriad.whatif.Fixture;

import static io.myriad.whatif.FakeSimulator.run;
import static io.myriad.whatif.FakeSimulator.upgrading;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class UpgradeTest {
    private static Fixture full() {
        return new Fixture().nodes("b1", "a1", "a2").deployment("web", 4, "", "a1", "a2", "b1");
    }

    @ParameterizedTest
    @CsvSource({"1, 0, '', +a -a1 +a -a2 +b -b1", "0, 1, '', -a1 +a -a2 +a -b1 +b", "1, 1, '', +a -a1 -a2 +a +b -b1",
            "34%, 0, '', +a +a -a1 -a2 +b -b1", "0, 10%, '', -a1 +a -a2 +a -b1 +b",
            "1, 0, b, +b -a1 +a -a2 +a -b1 +b -what-if-1"})
    void replacesNodesZoneByZone(String surge, String maxUnavailable, String surgeZone, String steps) {
        List<FakeSimulator> copies = new ArrayList<>();
        Upgrade.Result result = run(new Fixture().nodes("b1", "a1", "a2"), upgrading(surge, maxUnavailable, surgeZone),
                copies::add).upgrade();

        assertThat(String.join(" ", copies.getFirst().log())).isEqualTo(steps);
        assertThat(result.completedWaves()).isEqualTo(result.waves());
    }

    @Test
    void aSurgeNodeTakesThePodsOfAFullCluster() {
        Upgrade.Result result = run(full().budget("web", "minAvailable: 2"), upgrading("1", "0", "")).upgrade();

        assertThat(result).isEqualTo(new Upgrade.Result(3, 3, null,
                List.of(new Availability.Low(new Workload("Deployment", "shop", "web"), 3, 2, 1)), List.of()));
    }

    @Test
    void withoutSurgePodsWaitForTheReplacement() {
        Outcome outcome = run(full(), upgrading("0", "1", ""));

        assertThat(outcome.upgrade().waiting())
                .containsExactly(new Upgrade.Waiting(1, new Workload("Deployment", "shop", "web"), 1, "no room"));
        assertThat(PendingGroup.of(outcome.after())).isEmpty();
    }

    @Test
    void namesTheWaveThatStalls() {
        Fixture cluster = new Fixture().nodes("a1", "a2", "b1").deployment("one", 1, "", "a2").budget("one",
                "minAvailable: 1");

        Upgrade.Result result = run(cluster, upgrading("1", "0", "")).upgrade();

        assertThat(result.completedWaves()).isEqualTo(1);
        assertThat(result.stalled())
                .isEqualTo(new Upgrade.Stall(2, List.of("a2"), "budget shop/one needs more healthy pods"));
    }

    @ParameterizedTest
    @CsvSource({"0, 0%, '', cannot both be 0", "-1, 0, '', --surge: '-1' must be", "1, x, '', --max-unavailable: 'x'",
            "1, 0, c, 'no zone ''c'' (zones: a, b)'"})
    void refusesInvalidSettings(String surge, String maxUnavailable, String surgeZone, String message) {
        assertThatThrownBy(() -> run(full(), upgrading(surge, maxUnavailable, surgeZone))).isInstanceOf(UserError.class)
                .hasMessageContaining(message);
    }
}
