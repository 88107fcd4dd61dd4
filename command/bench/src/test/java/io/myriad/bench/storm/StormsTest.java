package io.myriad.bench.storm;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.myriad.bench.Figure;
import io.myriad.bench.Load;
import io.myriad.bench.LoadResult;
import io.myriad.bench.Settings;

import static org.assertj.core.api.Assertions.assertThat;

final class StormsTest {
    private final List<String> clusters = new ArrayList<>();

    private static LoadResult result(String... steps) {
        return new LoadResult(Load.STORM, "",
                List.of(steps).stream().map(step -> Figure.of(step + ", figure", 1, Figure.Unit.COUNT)).toList());
    }

    @Test
    void theStormsAfterOneThatEndsItsClusterGetANewOne() throws IOException, InterruptedException {
        LoadResult all = Storms.runAll(Map.of(Settings.STORMS, "scans\nlists", Settings.AGENT, "agent.yaml"), given -> {
            clusters.add(given.get(Settings.STORMS));
            return result(given.get(Settings.STORMS).lines().findFirst().orElse("agent"));
        });
        assertThat(clusters).containsExactly("scans\nlists", "lists", "");
        assertThat(all).isEqualTo(result("scans", "lists", "agent"));
    }

    @Test
    void aClusterThatFailsBeforeAnyStormIsNotRepeated() throws IOException, InterruptedException {
        assertThat(Storms.runAll(Map.of(Settings.STORMS, "scans"), _ -> result("fill"))).isEqualTo(result("fill"));
    }
}
