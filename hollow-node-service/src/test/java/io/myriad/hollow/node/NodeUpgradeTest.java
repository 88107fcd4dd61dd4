package io.myriad.hollow.node;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

import org.junit.jupiter.api.Test;

import io.myriad.api.version.Features;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.hollow.model.NodeProfile;
import io.myriad.hollow.model.Shard;

import static org.assertj.core.api.Assertions.assertThat;

/** Which Nodes report the new version after an upgrade. */
class NodeUpgradeTest {
    private static final KubernetesVersion BEFORE = KubernetesVersion.SUPPORTED.get(0);
    private static final KubernetesVersion AFTER = KubernetesVersion.SUPPORTED.get(1);
    private static final String OLD = BEFORE.gitVersion();
    private static final String NEW = AFTER.gitVersion();

    private final FakeCluster cluster = new FakeCluster();

    private FakeCluster.Simulator start(KubernetesVersion version) {
        FakeCluster.Simulator simulator = cluster.start(
                new NodeProfile("node-", 32_000, 256L << 30, 110, 40, 300_000, 100, 100, false, "127.0.0.1", 10250,
                        List.of(), false, Features.of(version)),
                Shard.ALL,
                List.of(new NodeRegistration("node-0", 0, false, node -> {}),
                        new NodeRegistration("node-1", 1, false, node -> {}), new NodeRegistration("pinned-0", -1, true,
                                node -> node.withObject("/status/nodeInfo").put("kubeletVersion", OLD))));
        cluster.passSeconds(2);
        return simulator;
    }

    private void create(String name, String info) {
        cluster.createNode("{'metadata':{'name':'" + name + "','labels':{'myriad.io/simulated':'true'}},"
                + "'status':{'nodeInfo':{" + info + "}}}");
    }

    private String version(String name) {
        return cluster.node(name).at("/status/nodeInfo/kubeletVersion").asString();
    }

    @Test
    void onlyTheSimulatorsOwnVersionIsReplaced() {
        create("adopted", "");
        create("given", "'kubeletVersion':'" + OLD + "'");
        create("copied", "'kubeletVersion':'" + OLD + "','systemUUID':'ec2a1b'");
        FakeCluster.Simulator older = start(BEFORE);
        cluster.patchNode("node-1", "{'status':{'nodeInfo':{'kubeletVersion':'v1.30.0'}}}");
        assertThat(List.of(version("node-0"), version("adopted"))).containsOnly(OLD);
        older.kill();

        start(AFTER);

        assertThat(List.of(version("node-0"), version("adopted"))).containsOnly(NEW);
        assertThat(List.of(version("pinned-0"), version("given"), version("copied"))).containsOnly(OLD);
        assertThat(version("node-1")).isEqualTo("v1.30.0");
        cluster.writes.clear();
        cluster.passSeconds(20);
        assertThat(cluster.writes).as("nothing is corrected twice").allMatch(write -> write.contains("lease"));
    }

    /** Release 0.4.0 has derived the system UUID from the name and, unless it registered the Node, the UID. */
    @Test
    void theNodesOfAnEarlierReleaseAreRecognized() {
        for (String name : List.of("node-0", "pinned-0", "of-another-clusters-pool")) {
            create(name, "'kubeletVersion':'" + OLD + "','systemUUID':'" + uuid(name) + "'");
        }
        create("adopted", "'kubeletVersion':'" + OLD + "'");
        cluster.patchNode("adopted", "{'status':{'nodeInfo':{'systemUUID':'"
                + uuid("adopted" + cluster.node("adopted").at("/metadata/uid").asString()) + "'}}}");

        start(KubernetesVersion.LATEST);

        assertThat(List.of(version("node-0"), version("adopted"))).containsOnly(KubernetesVersion.LATEST.gitVersion());
        assertThat(List.of(version("pinned-0"), version("of-another-clusters-pool"))).containsOnly(OLD);
    }

    private static String uuid(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
