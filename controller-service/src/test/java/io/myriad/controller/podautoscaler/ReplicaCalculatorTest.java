package io.myriad.controller.podautoscaler;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.controller.podautoscaler.ReplicaCalculator.Proposal;
import io.myriad.controller.podautoscaler.ReplicaCalculator.Tolerance;
import io.myriad.controller.podautoscaler.ScaledPod.Readiness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What upstream's calculator makes of the same usages. */
class ReplicaCalculatorTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final AutoscalerOptions OPTIONS = new AutoscalerOptions(15_000, Duration.ofMinutes(5), 0.1,
            Duration.ofMinutes(2), Duration.ofSeconds(10), true);

    /**
     * Each pod is written as its usage in thousandths of a processor, with {@code -} for none, and {@code !} behind it when it
     * is not ready, {@code ?} when that is unknown, {@code *} when it has just started, {@code x} when it has failed, {@code p} when it is pending.
     */
    @ParameterizedTest
    @CsvSource({"3, 300 500 700, 30, 5, 50", "3, 300! 500 700, 30, 4, 60", "3, 300* 500 700, 30, 4, 60",
            "3, 400 500! 700!, 30, 3, 40", "2, 500 700 300x 500x, 30, 4, 60", "5, 100 300 500 250 250, 50, 3, 28",
            "3, 1010 1030 1020, 100, 3, 102", "4, 400 95 - -, 100, 3, 24", "2, 1000 -, 100, 2, 100",
            "2, 1900 -, 100, 2, 190", "2, 600 -, 100, 2, 60", "3, 100! 450 -, 50, 3, 45", "3, 100! 2000 -, 50, 4, 200",
            "4, 100! 100 100 -, 50, 3, 10", "2, 100 100 -, 50, 2, 10", "3, -p 500 700, 30, 4, 60",
            "3, 300? 500 700, 30, 5, 50"})
    void utilizationLeadsToUpstreamsReplicas(int current, String usages, int target, int replicas, int utilization)
            throws MetricException {
        List<ScaledPod> pods = new ArrayList<>();
        Map<String, Usage> metrics = new HashMap<>();
        for (String usage : usages.split(" ")) {
            String name = "pod-" + pods.size();
            pods.add(pod(name, usage));
            String number = usage.replaceAll("[^0-9]", "");
            if (!number.isEmpty()) {
                metrics.put(name, new Usage(Long.parseLong(number), NOW, Duration.ofMinutes(1)));
            }
        }

        Proposal proposal = calculator(current, pods).forUtilization(metrics, "cpu", "", target);

        assertThat(proposal.replicas()).isEqualTo(replicas);
        assertThat(proposal.utilization()).isEqualTo(utilization);
    }

    private static ReplicaCalculator calculator(int current, List<ScaledPod> pods) {
        return new ReplicaCalculator(OPTIONS, new Tolerance(0.1, 0.1), current, pods, NOW);
    }

    private static ScaledPod pod(String name, String written) {
        Instant start = NOW.minus(written.endsWith("*") ? Duration.ofMinutes(1) : Duration.ofMinutes(3));
        Instant since = written.endsWith("*") ? NOW : start;
        String phase = written.endsWith("x") ? "Failed" : written.endsWith("p") ? "Pending" : "Running";
        return new ScaledPod(name, phase, false, start,
                new Readiness(written.endsWith("!") ? "False" : written.endsWith("?") ? "Unknown" : "True", since),
                List.of("c"),
                JsonMapper.shared().readTree("""
                        {"containers": [{"name": "c", "resources": {"requests": {"cpu": "1"}}}]}"""));
    }

    @ParameterizedTest
    @CsvSource({"3, 20000, 10000, 6", "3, 10500, 10000, 3", "0, 20000, 10000, 2", "0, 0, 10000, 0"})
    void aValueIsComparedAsAWhole(int current, long usage, long target, int replicas) throws MetricException {
        List<ScaledPod> pods = List.of(pod("a", "1"), pod("b", "1"), pod("c", "1"));

        assertThat(calculator(current, pods).forValue(usage, target).replicas()).isEqualTo(replicas);
    }

    @ParameterizedTest
    @CsvSource({"3, 8600, 2150, 4, 2867", "5, 8600, 2150, 4, 1720", "4, 8600, 2150, 4, 2150"})
    void aValuePerPodIsSharedByThePods(int observed, long usage, long target, int replicas, long average) {
        assertThat(calculator(observed, List.of()).forValuePerPod(usage, target, observed))
                .isEqualTo(new Proposal(replicas, average, 0));
    }

    @Test
    void whatCannotBeComparedIsAnError() {
        List<ScaledPod> pods = List.of(pod("a", "1"));
        Usage usage = new Usage(100, NOW, Duration.ofMinutes(1));

        assertThatThrownBy(() -> calculator(1, List.of()).forUtilization(Map.of("a", usage), "cpu", "", 50))
                .hasMessage("no pods returned by selector while calculating replica count");
        assertThatThrownBy(() -> calculator(1, pods).forUtilization(Map.of("old", usage), "cpu", "", 50))
                .hasMessage("no metrics returned matched known pods");
        assertThatThrownBy(() -> calculator(1, pods).forUtilization(Map.of(), "cpu", "", 50))
                .hasMessage("did not receive metrics for targeted pods (pods might be unready)");
        assertThatThrownBy(() -> calculator(1, pods).forUtilization(Map.of("a", usage), "memory", "", 50))
                .hasMessage("missing request for memory in container c of Pod a");
        assertThatThrownBy(() -> calculator(1, pods).forUtilization(Map.of("a", usage), "cpu", "d", 50))
                .hasMessage("container d not found in Pod a");
    }
}
