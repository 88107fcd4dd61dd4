package io.myriad.bench.rollout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.json.JsonMapper;

import io.myriad.bench.Figure;
import io.myriad.bench.Load;
import io.myriad.bench.Report;

/**
 * The result of one run of the rollout load.
 *
 * @param readyPods the number of ready pods, from the start until all were ready or the wait ended
 */
public record RolloutResult(String server, List<Figure> figures, List<Sample> readyPods) {
    /** The number of ready pods at a time after the first create request. */
    public record Sample(double seconds, int pods) {}

    static RolloutResult read(Path file) throws IOException {
        return JsonMapper.shared().readValue(Files.readAllBytes(file), RolloutResult.class);
    }

    public void write(Path file) throws IOException {
        Files.write(file, JsonMapper.shared().writeValueAsBytes(this));
    }

    public Report report() {
        return Report.of(server, Load.ROLLOUT, figures).withDetails(Map.of("readyPods", readyPods));
    }
}
