package io.myriad.hollow.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.api.value.Cidr;
import io.myriad.hollow.model.Shard;

import static org.assertj.core.api.Assertions.assertThat;

/** Several simulator processes in one cluster. Each is known by its port. */
final class ShardTest {
    private static final int NODES = 24;

    private final FakeCluster cluster = new FakeCluster();

    private static int owner(String node, int count) {
        List<Integer> owners = IntStream.range(0, count).filter(i -> new Shard(i, count).owns(node)).boxed().toList();
        assertThat(owners).hasSize(1);
        return owners.getFirst();
    }

    private FakeCluster.Simulator start(int index, int count) {
        return cluster.start("node-", NODES, new Shard(index, count), 20_000 + index);
    }

    private void adopt(int count) {
        for (int i = 0; i < count; i++) {
            cluster.createNode("{'metadata':{'name':'made-" + i + "','annotations':{'kwok.x-k8s.io/node':'fake'}},"
                    + "'status':{'capacity':{'pods':'" + (i % 3 == 0 ? 500 : 110) + "'}}}");
        }
    }

    /** Returns the ports of the processes that write each node during the given time. */
    private Map<String, Set<String>> writers(int seconds) {
        cluster.writes.clear();
        cluster.passSeconds(seconds);
        return cluster.writes.stream().map(write -> write.split(" ", -1)).collect(
                Collectors.groupingBy(words -> words[2], Collectors.mapping(words -> words[0], Collectors.toSet())));
    }

    private void assertEachNodeHasItsOwnerOnly(int count) {
        assertThat(writers(100)).containsOnlyKeys(cluster.nodes.keySet()).allSatisfy((node, ports) -> {
            String port = Integer.toString(20_000 + owner(node, count));
            assertThat(ports).containsExactly(port);
            assertThat(cluster.lease(node, "/metadata/annotations/myriad.io~1kubelet-endpoint")).endsWith(port);
            assertThat(cluster.node(node).at("/status/daemonEndpoints/kubeletEndpoint/Port").asString())
                    .isEqualTo(port);
        });
    }

    private void assertAddressesAreUnique() {
        assertThat(cluster.nodes.values().stream().map(node -> node.at("/status/addresses/0/address").asString()))
                .doesNotHaveDuplicates();
        List<Cidr> ranges = cluster.nodes.values().stream().map(node -> Cidr.parse(node.at("/spec/podCIDR").asString()))
                .toList();
        assertThat(ranges).allMatch(range -> ranges.stream().filter(range::overlaps).count() == 1);
    }

    @Test
    void theAssignmentIsEvenAndAnAddedProcessOnlyGainsNodes() {
        int[] sizes = new int[4];
        for (int i = 0; i < 10_000; i++) {
            int owner = owner("node-" + i, 4);
            sizes[owner]++;
            assertThat(owner).isIn(3, owner("node-" + i, 3));
        }
        assertThat(IntStream.of(sizes)).allMatch(size -> size > 2_350 && size < 2_650);
    }

    @Test
    void processesThatStartTogetherShareNodesAndAddresses() {
        adopt(30);
        IntStream.range(0, 3).forEach(i -> start(i, 3));
        assertEachNodeHasItsOwnerOnly(3);
        assertAddressesAreUnique();
        assertThat(cluster.node("node-7").at("/spec/podCIDR").asString()).isEqualTo("10.128.7.0/24");
    }

    @Test
    void aRestartedProcessRenewsItsLeasesAtOnceAndChangesNothingElse() {
        adopt(10);
        start(0, 2);
        FakeCluster.Simulator second = start(1, 2);
        cluster.passSeconds(20);
        second.kill();
        cluster.passSeconds(5);
        start(1, 2);
        cluster.writes.clear();
        cluster.passSeconds(0.1);

        assertThat(cluster.writes).filteredOn(write -> write.startsWith("20001")).containsExactlyInAnyOrderElementsOf(
                cluster.nodes.keySet().stream().filter(node -> owner(node, 2) == 1).map("20001 lease "::concat)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"2,3", "3,2"})
    void aRollingChangeOfTheCountHandsNodesOverWithoutAFight(int before, int after) {
        adopt(10);
        List<FakeCluster.Simulator> old = new ArrayList<>();
        IntStream.range(0, before).forEach(i -> old.add(start(i, before)));
        cluster.passSeconds(20);
        cluster.writes.clear();
        for (int i = Math.max(before, after) - 1; i >= 0; i--) {
            if (i < before) {
                old.get(i).kill();
            }
            if (i < after) {
                start(i, after);
            }
            cluster.passSeconds(1);
            assertThat(cluster.writes).filteredOn(write -> write.contains("status")).hasSizeLessThan(NODES);
            assertThat(writers(12).values()).allMatch(ports -> ports.size() == 1);
        }
        assertEachNodeHasItsOwnerOnly(after);
    }

    @Test
    void simulatorsWithOtherPrefixesKeepTheirOwnNodesAndAddresses() {
        cluster.start("a-", NODES, Shard.ALL, 1);
        FakeCluster.Simulator second = cluster.start("b-", NODES, Shard.ALL, 2);
        adopt(10);
        cluster.passSeconds(5);
        assertOwnersByPrefix();
        assertAddressesAreUnique();

        second.kill();
        cluster.passSeconds(45);
        assertThat(writers(12)).as("expired Leases are taken over").containsOnlyKeys(cluster.nodes.keySet());
        cluster.start("b-", NODES, Shard.ALL, 2);
        cluster.passSeconds(2);
        assertOwnersByPrefix();
    }

    private void assertOwnersByPrefix() {
        assertThat(writers(100)).containsOnlyKeys(cluster.nodes.keySet()).allSatisfy((node, ports) -> {
            assertThat(ports).hasSize(1);
            if (!node.startsWith("made-")) {
                assertThat(ports).containsExactly(node.startsWith("a-") ? "1" : "2");
            }
        });
    }
}
