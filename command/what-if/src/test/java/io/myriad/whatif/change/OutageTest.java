package io.myriad.whatif.change;

import java.time.Instant;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.myriad.analysis.NodeInfo;
import io.myriad.importer.copy.CopiedObjects;
import io.myriad.importer.copy.Key;
import io.myriad.whatif.Fixture;

import static io.myriad.whatif.FakeSimulator.losing;
import static org.assertj.core.api.Assertions.assertThat;

final class OutageTest {
    private static final String APART = """
            affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution:
              [{topologyKey: %s, labelSelector: {matchLabels: {app: %s}}}]}}""";

    private static List<String> names(Outage outage, Outage.Fate fate) {
        return outage.pods(fate).stream().map(pod -> pod.labels().get("app")).toList();
    }

    @Test
    void onlyPodsThatAffectOthersRemain() {
        Plan plan = new Plan(new Fixture().nodes("a1", "a2").deployment("web", 0, "", "a1").statefulSet("db", 0, "a1")
                .operator("queue", 0, "a1").deployment("gateway", 0, "tolerations: [{operator: Exists}]", "a1")
                .deployment("host", 0, APART.formatted("kubernetes.io/hostname", "host"), "a1")
                .deployment("shy", 0, APART.formatted(NodeInfo.ZONE_LABEL, "loud"), "a1")
                .deployment("loud", 0, "", "a1")
                .source(), losing("a1"));
        Outage outage = plan.initialOutage();

        assertThat(names(outage, Outage.Fate.GONE)).containsExactly("web", "host");
        assertThat(names(outage, Outage.Fate.TERMINATING)).containsExactly("db", "queue", "shy", "loud");
        assertThat(names(outage, Outage.Fate.STRANDED)).containsExactly("gateway");
        CopiedObjects objects = InitialObjects.of(plan.source(), outage, Instant.parse("2026-06-01T00:00:00Z"));
        assertThat(objects.ofKind(Key.POD)).hasSize(5);
        assertThat(objects.get(new Key(Key.POD, "shop", "db-0")).isBeingDeleted()).isTrue();
        assertThat(objects.tree(new Key(Key.NODE, "", "a1")).findValuesAsString("key"))
                .contains(Outage.UNREACHABLE.key());
    }

    @Test
    void replacementsNeedNotWaitForTheDefaultServiceAccount() {
        Plan plan = new Plan(new Fixture().nodes("a1", "a2").deployment("web", 0, "", "a1").source(), losing("a1"));

        assertThat(InitialObjects.of(plan.source(), plan.initialOutage(), Instant.EPOCH).ofKind("ServiceAccount"))
                .containsKey(new Key("ServiceAccount", "shop", "default"));
    }

    @Test
    void evictionsAreSuspendedInAMostlyFailedZone() {
        Fixture cluster = new Fixture().nodes("a1", "a2", "a3", "a4", "b1").deployment("web", 1, "", "a1");

        Outage partial = new Plan(cluster.source(), losing("a1", "a2", "a3")).initialOutage();
        assertThat(names(partial, Outage.Fate.STRANDED)).containsExactly("web");
        assertThat(partial.warnings()).singleElement().asString().startsWith("with 3 of 4 nodes down in a,");

        assertThat(names(new Plan(cluster.source(), losing("zone=a")).initialOutage(), Outage.Fate.GONE))
                .containsExactly("web");
    }

    @Test
    void excludedNodesDoNotCountTowardsASuspension() {
        Fixture cluster = new Fixture().nodes("a1", "a2", "a3", "a4", "b1").deployment("web", 1, "", "a1").edit("Node",
                "a3",
                "{metadata: {labels: {node.kubernetes.io/exclude-disruption: ''}}}");

        assertThat(new Plan(cluster.source(), losing("a1", "a2", "a3")).initialOutage().warnings()).isEmpty();
    }

    @Test
    void nodesThatAreDownAlreadyLoseTheirPodsToo() {
        Fixture cluster = new Fixture().nodes("a1", "a2").deployment("web", 1, "", "a1").edit("Node", "a1",
                "{status: {conditions: [{type: Ready, status: Unknown}]}}");

        assertThat(names(new Plan(cluster.source(), losing()).initialOutage(), Outage.Fate.GONE))
                .containsExactly("web");
    }

    @Test
    void theDeprecatedZoneLabelSelectsNodes() {
        Fixture cluster = new Fixture().nodes("a1", "b1").edit("Node", "a1",
                "{metadata: {labels: {topology.kubernetes.io/zone: null, failure-domain.beta.kubernetes.io/zone: old}}}");

        assertThat(new Plan(cluster.source(), losing(NodeInfo.ZONE_LABEL + "=old")).targets().lost())
                .containsExactly("a1");
    }
}
