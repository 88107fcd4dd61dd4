package io.myriad.whatif.rank;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.myriad.analysis.Workload;
import io.myriad.scheduler.config.Scheduling;
import io.myriad.terminal.Verdict;
import io.myriad.whatif.FakeSimulator;
import io.myriad.whatif.Fixture;
import io.myriad.whatif.change.Plan;
import io.myriad.whatif.change.Rehearsal;
import io.myriad.whatif.source.Source;
import io.myriad.whatif.verdict.Assessment;
import io.myriad.whatif.verdict.Findings;
import io.myriad.whatif.verdict.Policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

final class RankingTest {
    private final List<String> confirmed = new ArrayList<>();

    private Findings rank(Fixture cluster, String unit, Workload... refused) throws Exception {
        Source source = cluster.source();
        return new Ranking(source, unit, new Assessment(Policy.of(List.of(), false), Set.of("default-scheduler")),
                Scheduling.standard("default-scheduler").profiles(), new Random(1))
                .run((name, selectors, admission) -> {
                    confirmed.add(name);
                    if (admission != null) {
                        admission.accept(Set.of(refused));
                    }
                    Plan plan = new Plan(source, FakeSimulator.losing(selectors.toArray(String[]::new)));
                    return Rehearsal.run(plan, new FakeSimulator(plan), remark -> {});
                }).findings();
    }

    private static Fixture six() {
        return new Fixture().nodes("a1", "a2", "b1", "b2", "c1", "c2").deployment("web", 1, "", "a1", "a1", "b1");
    }

    @Test
    void confirmsOnlyTheWorstOfManyNodes() throws Exception {
        Findings findings = rank(six().statefulSet("db", 1, "a2", "b2").statefulSet("cache", 1, "c1").service("cache"),
                "node");

        assertThat(confirmed).containsExactly("c1");
        assertThat(findings.verdict()).isEqualTo(Verdict.PROBLEMS);
        assertThat(findings.ranking()).usingRecursiveFieldByFieldElementComparatorIgnoringFields("damaged")
                .startsWith(new Findings.Rank("c1", 0, 1, 0, 1, 1, 1, List.of(), true),
                        new Findings.Rank("a2", 0, 0, 1, 0, 1, 1, List.of(), false),
                        new Findings.Rank("b2", 0, 0, 1, 0, 1, 1, List.of(), false),
                        new Findings.Rank("a1", 0, 0, 0, 0, 0, 2, List.of(), false))
                .hasSize(6).allSatisfy(rank -> assertThat(rank.damaged()).hasSize(rank.down() + rank.degraded()));
    }

    @Test
    void confirmsAllOfAFewZones() throws Exception {
        assertThat(rank(six(), "zone").verdict()).isEqualTo(Verdict.SAFE);
        assertThat(confirmed).containsExactly("a", "b", "c");
    }

    @Test
    void theScreeningKnowsRoomConstraintsAndWebhooks() {
        Screening screening = new Screening(
                six().deployment("pinned", 1, "nodeSelector: {kubernetes.io/hostname: a2}", "a2")
                        .deployment("large", 4, "", "b2", "c1", "c2").deployment("policy", 0, "", "b1")
                        .webhook("policy", "").source(),
                Scheduling.standard("default-scheduler").profiles(), new Random(1));

        assertThat(Stream.of("a1", "a2", "b2", "b1", "a1").map(node -> screening.of(node, Set.of(node), Set.of())))
                .extracting(Findings.Rank::outages, Findings.Rank::lostPods)
                .containsExactly(tuple(0, 0L), tuple(0, 1L), tuple(0, 1L), tuple(1, 2L), tuple(0, 0L));
    }

    @Test
    void podsThatAdmissionRefusesAreTriedOnACopy() throws Exception {
        rank(six().deployment("legacy", 1, "", "c2"), "node", new Workload("Deployment", "shop", "legacy"));

        assertThat(confirmed).containsExactly("a1", "c2");
    }

    @Test
    void anUnknownOfAnyLossBearsOnTheVerdict() throws Exception {
        Findings findings = rank(
                six().deployment("wiki", 1, "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]", "c2"),
                "node");

        assertThat(confirmed).containsExactly("a1");
        assertThat(findings.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    }
}
