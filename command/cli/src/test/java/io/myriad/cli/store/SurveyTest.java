package io.myriad.cli.store;

import java.util.Map;
import java.util.Optional;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class SurveyTest {
    private static final Survey.State DATA = new Survey.HasData(false, 7);
    private static final Survey.State FOLLOWER = new Survey.HasData(true, 7);
    private static final Survey.State LOST = new Survey.LacksData();
    private static final Survey.State SILENT = new Survey.Unknown("connection refused");

    private static Survey of(Survey.State a, Survey.State b, Survey.State c) {
        return new Survey(Map.of("a", a, "b", b, "c", c));
    }

    @Test
    void theOnlyMemberWithDataIsChosen() {
        assertThat(of(LOST, DATA, LOST).survivor(Optional.empty())).isEqualTo("b");
    }

    @Test
    void aSilentMemberIsGivenUpOnlyOnRequest() {
        Survey survey = of(SILENT, DATA, LOST);
        assertThat(survey.isConclusive(Optional.empty())).isFalse();
        assertThatThrownBy(() -> survey.survivor(Optional.empty())).hasMessageContainingAll("--member NAME",
                "a: does not respond (connection refused)", "b: has data, at revision 7");
        assertThat(survey.survivor(Optional.of("b"))).isEqualTo("b");
        assertThatThrownBy(() -> survey.survivor(Optional.of("c"))).hasMessageContaining("runs with its data");
    }

    @Test
    void aStoreWithAQuorumIsLeftAlone() {
        assertThatThrownBy(() -> of(FOLLOWER, FOLLOWER, LOST).survivor(Optional.of("a")))
                .hasMessageContaining("has a quorum");
    }

    @Test
    void aLeaderThatOnlyAMinorityKnowsIsAboutToBeForgotten() {
        assertThat(of(FOLLOWER, LOST, LOST).isConclusive(Optional.empty())).isFalse();
    }

    @Test
    void withoutDataTheRemedyIsASnapshot() {
        assertThatThrownBy(() -> of(LOST, LOST, LOST).survivor(Optional.empty()))
                .hasMessageContaining("restore a snapshot");
    }
}
