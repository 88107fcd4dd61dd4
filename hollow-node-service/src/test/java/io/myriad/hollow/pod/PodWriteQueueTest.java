package io.myriad.hollow.pod;

import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.node.NodeLoop;
import io.myriad.hollow.node.TestNode;

import static org.assertj.core.api.Assertions.assertThat;

class PodWriteQueueTest {
    private static final String CONTAINERS = "'containers':[{'name':'c'}]";
    private static final int PODS = NodeLoop.POD_CALLS_MAX + 2;

    private final TestNode node = new TestNode();

    /** More pods start than may write at a time; nothing is answered. */
    private List<String> start() {
        node.api.take();
        IntStream.range(0, PODS).forEach(i -> node.tell(new NodeInput.PodSeen(0, null, pod(i, ""))));
        node.advance(1_000);
        return node.api.take();
    }

    private PodView pod(int number, String metadata) {
        // With a start time, the pod is not subject to admission, which would refuse this many.
        return node.pod("web-" + number, metadata, CONTAINERS, "'startTime':'2026-01-01T00:00:00Z'");
    }

    private void answer(int number, int code) {
        node.tell(new NodeInput.PodWritten(0, "uid-web-" + number, code));
    }

    @Test
    void podsWaitForTheirTurn() {
        assertThat(start()).hasSize(NodeLoop.POD_CALLS_MAX).endsWith("pod web-127 Pending");
        answer(0, 200);
        assertThat(node.api.take()).containsExactly("pod web-128 Running");
        answer(1, 500);
        assertThat(node.api.take()).containsExactly("pod web-129 Running");
        answer(2, 200);
        assertThat(node.api.take()).containsExactly("pod web-0 Running");
    }

    @Test
    void aPodWritesWhatIsSoWhenItsTurnComes() {
        start();
        node.tell(new NodeInput.PodSeen(0, pod(128, ""), pod(128,
                "'deletionTimestamp':'2026-01-01T00:00:00Z','deletionGracePeriodSeconds':30")));
        node.advance(1_000);
        answer(0, 200);
        assertThat(node.api.take()).containsExactly("pod web-128 Failed");
    }

    @Test
    void podsThatAreGoneLoseTheirTurn() {
        start();
        node.tell(new NodeInput.PodSeen(0, pod(128, ""), null));
        answer(0, 200);
        assertThat(node.api.take()).containsExactly("pod web-129 Running");
    }

    @Test
    void answersCountForPodsThatAreGone() {
        start();
        node.tell(new NodeInput.PodSeen(0, pod(0, ""), null));
        answer(0, 404);
        assertThat(node.api.take()).containsExactly("pod web-128 Running");
    }

    @Test
    void theFirstStatusInABurstIsReplacedByTheNextOrWrittenLate() {
        node.api.take();
        for (int i = 0; i < PodWriteQueue.PROMPT_PODS_PER_SECOND; i++) {
            node.tell(new NodeInput.PodSeen(0, null, node.pod("web-" + i, "", CONTAINERS, "")));
        }
        node.tell(new NodeInput.PodSeen(0, null, node.pod("fast", "", CONTAINERS, "")));
        node.tell(new NodeInput.PodSeen(0, null,
                node.pod("stuck", "", "'containers':[{'name':'c','volumeMounts':[{'name':'v','mountPath':'/v'}]}]"
                        + ",'volumes':[{'name':'v','secret':{'secretName':'s'}}]", "")));
        assertThat(node.api.take()).filteredOn(call -> call.startsWith("pod "))
                .hasSize(PodWriteQueue.PROMPT_PODS_PER_SECOND);

        node.advance(PodWrites.BURST_DELAY_MILLIS + 100);
        assertThat(node.api.take()).filteredOn(call -> call.startsWith("pod ")).containsExactly("pod fast Running",
                "pod stuck Pending");
    }
}
