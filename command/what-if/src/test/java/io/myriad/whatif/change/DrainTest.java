package io.myriad.whatif.change;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.myriad.analysis.PodInfo;
import io.myriad.whatif.Fixture;

import static io.myriad.whatif.FakeSimulator.draining;
import static io.myriad.whatif.FakeSimulator.run;
import static org.assertj.core.api.Assertions.assertThat;

final class DrainTest {
    private static Fixture shop(String... nodes) {
        return new Fixture().nodes(nodes).deployment("web", 1, "", "a1", "a1", "a1").budget("web", "minAvailable: 2");
    }

    @Test
    void evictsWithinTheBudgetAndSwitchesTheNodeOff() {
        Outcome outcome = run(shop("a1", "a2"), draining("a1"));

        assertThat(outcome.blockingBudgets()).isEmpty();
        assertThat(outcome.after().pods()).extracting(PodInfo::node).containsExactly("a2", "a2", "a2");
        assertThat(outcome.lows()).extracting(Availability.Low::lowest).containsExactly(2L);
        assertThat(outcome.after().nodes().get("a1").ready()).isFalse();
    }

    @Test
    void podsWithoutBudgetGoTogether() {
        assertThat(run(shop("a1", "a2").without("PodDisruptionBudget"), draining("a1")).lows())
                .extracting(Availability.Low::lowest).containsExactly(0L);
    }

    @Test
    void aBlockedNodeStaysOnAndTheSearchFindsTheNodeThatUnblocksIt() {
        Outcome outcome = run(shop("a1"), draining("a1"));

        assertThat(outcome.blockingBudgets()).containsExactly(
                new Drain.BlockingBudget("shop", "web", 2, List.of("a1"), "needs more healthy pods"));
        assertThat(outcome.after().nodes().get("a1").ready()).isTrue();
        assertThat(outcome.capacity()).isEqualTo(
                new CapacitySearch.Result(List.of(new CapacitySearch.NewNodes("main", 1, Map.of("a", 1L))), 0, 0,
                        true));
    }

    @Test
    void aPassingErrorIsNoBlockingBudget() {
        Outcome outcome = run(shop("a1", "a2"), draining("a1"), copy -> copy.failEvictions(4));

        assertThat(outcome.blockedPods()).isEmpty();
        assertThat(outcome.evictionErrors()).isEmpty();
    }

    @Test
    void aLastingErrorIsReportedAsSuch() {
        Outcome outcome = run(shop("a1", "a2"), draining("a1"), copy -> copy.failEvictions(Integer.MAX_VALUE));

        assertThat(outcome.blockingBudgets()).isEmpty();
        assertThat(outcome.evictionErrors()).singleElement().asString().endsWith("failed: conflict");
    }

    @Test
    void theSearchRemovesUnusedNodesAndStopsWhenNoneHelps() {
        Outcome outcome = run(new Fixture().nodes("a1", "a2").deployment("huge", 5, "", "a1"), draining("a1"));

        assertThat(outcome.capacity()).isEqualTo(new CapacitySearch.Result(List.of(), 1, 0, true));
    }
}
