package io.myriad.whatif.copy;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.myriad.api.Status;
import io.myriad.api.StatusReason;
import io.myriad.whatif.change.Simulator;

import static org.assertj.core.api.Assertions.assertThat;

final class DisruptionsTest {
    @Test
    void onlyBudgetsBlockAnEviction() {
        Status byBudget = new Status(429, StatusReason.TOO_MANY_REQUESTS, "Cannot evict pod", new Status.Details("", "",
                "", "",
                List.of(new Status.Cause("DisruptionBudget", "The disruption budget web needs 2 healthy pods", "")),
                10));

        assertThat(Disruptions.refusal(byBudget)).isEqualTo(new Simulator.Refusal(true, "needs 2 healthy pods"));
        assertThat(Disruptions.refusal(Status.internal("This pod has more than one PodDisruptionBudget")).byBudget())
                .isTrue();
        assertThat(Stream.of(Status.of(StatusReason.TOO_MANY_REQUESTS, "Too many requests"), Status.internal("timeout"),
                Status.conflict("poddisruptionbudgets.policy", "web", "modified")).map(Disruptions::refusal))
                .noneMatch(Simulator.Refusal::byBudget);
    }
}
