package io.myriad.hollow.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.myriad.api.version.Features;
import io.myriad.hollow.api.FakeNodeApi;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.model.BehaviorRules;
import io.myriad.hollow.model.NodeProfile;
import io.myriad.hollow.model.ObjectName;
import io.myriad.hollow.model.PodViewReader;
import io.myriad.hollow.model.Shard;
import io.myriad.hollow.preflight.ObjectKeys;

import static org.assertj.core.api.Assertions.assertThat;

/** Kubelets in Kubemark mode neither batch requests nor share their results. */
class KubemarkKubeletTest extends NodeLoopFixture {
    private static final String SECRET_VOLUME = "'volumes':[{'name':'v','secret':{'secretName':'key'}}],"
            + "'containers':[{'name':'c','volumeMounts':[{'name':'v','mountPath':'/v'}]}]";

    private final PodViewReader reader = new PodViewReader(BehaviorRules.NONE);

    @BeforeEach
    void startTwoNodes() {
        loop = new NodeLoop(
                new NodeProfile("node-", 32_000, 256L << 30, 1_000, 40, 300_000, 100, 200, false, "127.0.0.1", 10250,
                        List.of(), true, Features.LATEST),
                Shard.ALL, FakeNodeApi.nodes(2), api, api, () -> START.plusMillis(now), new Random(1), now);
        exist(manifest(0), manifest(1));
        api.take();
    }

    private void addPod(int node, String name, String spec) {
        tell(new NodeInput.PodSeen(node, null, TestNode.pod(reader, name, "", spec, "")));
    }

    @Test
    void everyFirstStatusOfABurstIsWrittenAtOnce() {
        for (int i = 0; i < 200; i++) {
            addPod(i % 2, "web-" + i, "'containers':[{'name':'c'}]");
        }

        assertThat(api.take()).filteredOn(call -> call.matches("pod \\S+ Pending")).hasSize(200);
    }

    @Test
    void aPodWaitsForItsOwnNodeToReadTheSecret() {
        addPod(0, "first", SECRET_VOLUME);
        addPod(1, "second", SECRET_VOLUME);
        pass(200);
        assertThat(api.take()).filteredOn("read SECRET default/key"::equals).hasSize(2);
        tell(new NodeInput.PodWritten(0, "uid-first", 200));
        tell(new NodeInput.PodWritten(1, "uid-second", 200));

        tell(new NodeInput.ObjectRead(1, new ObjectName(ObjectName.Kind.SECRET, "default", "key"), 200, ObjectKeys.of(),
                "", false));
        pass(200);

        assertThat(api.take()).filteredOn(call -> call.startsWith("pod ")).containsExactly("pod second Running");
    }

    @Test
    void failedLeaseRenewalsBackOffUpToSevenSeconds() {
        List<Long> delays = new ArrayList<>();
        long failed = now;
        while (now < 60_000) {
            pass(10);
            if (api.take().contains("renew lease node-0")) {
                delays.add(now - failed);
                failed = now;
                tell(new NodeInput.LeaseWritten(0, 0, new byte[0]));
            }
        }

        assertThat(delays.get(1)).isBetween(500L, 1_010L);
        assertThat(delays.subList(4, delays.size())).isNotEmpty().allMatch(delay -> delay >= 3_500 && delay <= 7_010);
    }
}
