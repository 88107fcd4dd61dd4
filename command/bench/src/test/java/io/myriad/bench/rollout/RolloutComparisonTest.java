package io.myriad.bench.rollout;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.bench.Figure;
import io.myriad.bench.rollout.RolloutComparison.Side;
import io.myriad.bench.rollout.RolloutResult.Sample;

import static org.assertj.core.api.Assertions.assertThat;

final class RolloutComparisonTest {
    private final RolloutComparison comparison = new RolloutComparison(10_000, 1_000);
    private final Path file;

    RolloutComparisonTest(@TempDir Path directory) {
        file = directory.resolve("result.json");
    }

    private void add(Side side, double seconds, int ready) throws IOException {
        Figure outcome = ready == 10_000
                ? Figure.of("ready", seconds, Figure.Unit.SECONDS)
                : Figure.of("missing", 10_000 - ready, Figure.Unit.FAILURES);
        new RolloutResult("", List.of(outcome, Figure.of("Events", ready, Figure.Unit.OBJECTS)),
                List.of(new Sample(0, 0), new Sample(seconds, ready))).write(file);
        comparison.add(side, file);
    }

    @Test
    void reportsAndDrawsMedians() throws IOException {
        add(Side.MYRIAD, 9, 10_000);
        add(Side.MYRIAD, 5, 10_000);
        add(Side.MYRIAD, 6, 10_000);
        add(Side.UPSTREAM, 120, 10_000);

        assertThat(comparison.text(false)).isEqualTo("""
                LOAD      FIGURE   MYRIAD   UPSTREAM   RATIO   SERVICE LEVEL
                rollout   ready    6 s      120 s      20.0    -
                rollout   Events   10,000   10,000     -       -
                """);
        assertThat(JsonMapper.shared().readTree(comparison.text(true)).at("/runs/3/readyPods/1/seconds").asDouble())
                .isEqualTo(120);
        assertThat(comparison.chart(Shape.MINIMAL)).contains("10,000 pods on 1,000 nodes", "\"start\">6 s<",
                "\"start\">120 s<");
    }

    @Test
    void reportsMyriadAloneIfTheOtherClusterDidNotStart() throws IOException {
        add(Side.MYRIAD, 6, 10_000);

        assertThat(comparison.text(false)).containsPattern("ready +6 s").doesNotContain("RATIO");
    }

    @Test
    void keepsTheLabelsOfCloseResultsApart() throws IOException {
        add(Side.MYRIAD, 599, 10_000);
        add(Side.UPSTREAM, 600, 10_000);

        assertThat(comparison.chart(Shape.MINIMAL)).contains("\"end\">599 s<", "\"start\">600 s<", ">10 min<");
    }

    @Test
    void showsUnfinishedRunsAndFailsOnlyForMyriad() throws IOException {
        add(Side.MYRIAD, 6, 10_000);
        add(Side.UPSTREAM, 60, 4_000);
        assertThat(comparison.text(false)).containsPattern("missing +0 +6,000");
        assertThat(comparison.chart(Shape.MINIMAL)).contains(">stopped<");
        assertThat(comparison.isMet()).isTrue();

        add(Side.MYRIAD, 60, 0);
        assertThat(comparison.isMet()).isFalse();
    }
}
