package io.myriad.hollow.node;

import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.myriad.hollow.node.FakeCluster.condition;
import static io.myriad.hollow.node.FakeCluster.json;
import static org.assertj.core.api.Assertions.assertThat;

/** Outages that the annotation {@code myriad.io/fail} of a Node asks for. */
final class NodeOutageTest {
    private static final String NODE = "node-0";
    private static final String ALWAYS = "'restartPolicy':'Always',";

    private final FakeCluster cluster = new FakeCluster();
    private FakeCluster.Simulator simulator = cluster.start(1);

    @BeforeEach
    void runOnePod() {
        cluster.createPod("web", NODE);
        cluster.passSeconds(2);
        cluster.events.clear();
        cluster.writes.clear();
    }

    private void fail(String outage) {
        cluster.annotate(NODE, "'myriad.io/fail':'" + outage + "'");
        cluster.passSeconds(0.5);
    }

    private void recover() {
        cluster.annotate(NODE, "'myriad.io/fail':null");
        cluster.passSeconds(2);
    }

    private void restartIf(boolean restart) {
        if (restart) {
            simulator.kill();
            simulator = cluster.start(1);
        }
    }

    @Test
    void aHeartbeatDoesNotOverwriteAnOutageThatTheWatchHasNotShown() {
        cluster.annotate(NODE, "'myriad.io/fail':'unreachable'");
        cluster.markUnknown(NODE);
        simulator.inbox.clear();
        cluster.passSeconds(900);

        assertThat(FakeCluster.condition(cluster.node(NODE), "Ready")).isEqualTo("Unknown");
    }

    private List<String> eventsOf(String object) {
        return cluster.events.stream().filter(event -> event.startsWith(object + " "))
                .map(event -> event.split("[ :]", -1)[1]).filter(reason -> !reason.equals("Starting")).toList();
    }

    private int restarts() {
        return cluster.pod("web").at("/status/containerStatuses/0/restartCount").asInt();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnreachableNodeWritesNothingAndCatchesUpAfterwards(boolean restart) {
        cluster.createPod("old", NODE);
        cluster.passSeconds(1);
        fail("unreachable");
        cluster.writes.clear();
        restartIf(restart);
        cluster.createPod("new", NODE);
        cluster.patchPod("old", json(
                "{'metadata':{'deletionTimestamp':'2026-01-01T00:00:33Z','deletionGracePeriodSeconds':30}}"));
        cluster.passSeconds(50);
        cluster.markUnknown(NODE);
        cluster.passSeconds(400);
        assertThat(cluster.writes).isEmpty();
        assertThat(simulator.loop.hasStarted()).isTrue();

        recover();
        assertThat(cluster.writes).startsWith("10250 lease node-0", "10250 status node-0");
        assertThat(condition(cluster.node(NODE), "Ready")).isEqualTo("True");
        assertThat(cluster.pods).containsOnlyKeys("web", "new")
                .allSatisfy((name, pod) -> assertThat(condition(pod, "Ready")).isEqualTo("True"));
        assertThat(restarts()).isZero();
        assertThat(eventsOf(NODE)).containsExactly("NodeReady");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeThatIsNotReadyKeepsItsLeaseAndStartsNoPods(boolean restart) {
        fail("not-ready");
        restartIf(restart);
        cluster.patchPod("web", json("{'status':{'conditions':[{'type':'Ready','status':'False'}]}}"));
        cluster.createPod("new", NODE);
        cluster.passSeconds(60);
        assertThat(condition(cluster.node(NODE), "Ready")).isEqualTo("False");
        assertThat(cluster.writes).noneMatch(write -> write.contains("pod"))
                .filteredOn(write -> write.contains("lease")).hasSizeGreaterThan(4);

        recover();
        assertThat(cluster.pods.values()).allMatch(pod -> condition(pod, "Ready").equals("True"));
        assertThat(eventsOf(NODE)).containsExactly("NodeNotReady", "NodeReady");
    }

    @Test
    void memoryPressureEvictsInTheKubeletsOrder() {
        String request = "'resources':{'requests':{'memory':'100Mi'}},";
        cluster.createPod("critical", NODE, "", ALWAYS + "'priority':2000000000,", "");
        cluster.createPod("within-low", NODE, "", ALWAYS + "'priority':-5,", request);
        cluster.createPod("within", NODE, "", ALWAYS, request);
        cluster.createPod("above-important", NODE, "'myriad.io/memory':'900Mi'", ALWAYS + "'priority':9,", request);
        cluster.createPod("far-above", NODE, "'myriad.io/memory':'500Mi'", ALWAYS, request);
        cluster.passSeconds(1);
        fail("memory-pressure");
        cluster.passSeconds(70);

        assertThat(condition(cluster.node(NODE), "MemoryPressure")).isEqualTo("True");
        assertThat(cluster.events.stream().filter(event -> event.contains(" Evicted: "))
                .map(event -> event.split(" ", 2)[0]))
                .containsExactly("far-above", "web", "above-important", "within-low", "within");
        assertThat(cluster.pod("far-above").at("/status/message").asString()).isEqualTo(
                "The node was low on resource: memory. Threshold quantity: 100Mi, available: 50Mi. "
                        + "Container c was using 500Mi, request is 100Mi, has larger consumption of memory. ");
        assertThat(cluster.pod("far-above").at("/status/phase").asString()).isEqualTo("Failed");
        assertThat(condition(cluster.pod("far-above"), "DisruptionTarget")).isEqualTo("True");

        cluster.createPod("best-effort", NODE);
        cluster.passSeconds(1);
        assertThat(cluster.pod("best-effort").at("/status/message").asString())
                .isEqualTo("Pod was rejected: The node had condition: [MemoryPressure]. ");

        recover();
        cluster.createPod("later", NODE);
        cluster.passSeconds(30);
        assertThat(condition(cluster.pod("later"), "Ready")).isEqualTo("True");
        assertThat(eventsOf(NODE).stream().distinct()).containsExactly("NodeHasInsufficientMemory",
                "EvictionThresholdMet", "NodeHasSufficientMemory");
    }

    @Test
    void diskPressureEvictsPodsWithoutRequestsFirstAndRejectsAll() {
        cluster.createPod("a", NODE, "", ALWAYS, "'resources':{'requests':{'ephemeral-storage':'1Gi'}},");
        cluster.passSeconds(1);
        fail("disk-pressure");
        cluster.createPod("new", NODE, "", ALWAYS, "'resources':{'requests':{'cpu':'1'}},");
        cluster.passSeconds(5);

        assertThat(condition(cluster.node(NODE), "DiskPressure")).isEqualTo("True");
        assertThat(cluster.pod("web").at("/status/message").asString()).contains("low on resource: ephemeral-storage");
        assertThat(cluster.pod("a").at("/status/phase").asString()).isEqualTo("Running");
        assertThat(cluster.pod("new").at("/status/message").asString()).contains("[DiskPressure]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRebootEndsByItselfAndRestartsContainersOnce(boolean restart) {
        String bootId = cluster.node(NODE).at("/status/nodeInfo/bootID").asString();
        fail("reboot");
        cluster.writes.clear();
        cluster.passSeconds(30);
        restartIf(restart);
        cluster.passSeconds(20);
        cluster.markUnknown(NODE);
        assertThat(cluster.writes).isEmpty();

        cluster.passSeconds(13);
        assertThat(cluster.node(NODE).at("/status/nodeInfo/bootID").asString()).isNotEqualTo(bootId);
        assertThat(cluster.node(NODE).at("/metadata/annotations").has("myriad.io/fail")).isFalse();
        assertThat(condition(cluster.pod("web"), "Ready")).isEqualTo("True");
        restartIf(restart);
        cluster.passSeconds(100);
        assertThat(restarts()).isOne();
        assertThat(eventsOf(NODE)).containsExactly("Rebooted", "NodeReady");
    }

    @Test
    void aRebootCanBeImmediateRepeatedOrEndedEarly() {
        for (int i = 1; i <= 2; i++) {
            cluster.annotate(NODE, "'myriad.io/fail':'reboot','myriad.io/reboot-seconds':'0'");
            cluster.passSeconds(30);
            assertThat(restarts()).isEqualTo(i);
        }
        fail("reboot");
        recover();
        cluster.passSeconds(45);
        assertThat(restarts()).isEqualTo(3);
        assertThat(eventsOf(NODE)).containsExactly("Rebooted", "Rebooted", "Rebooted");
    }

    @Test
    void aPodThatIsNotRestartedFailsInAReboot() {
        cluster.createPod("job", NODE, "'myriad.io/run-seconds':'20'", "'restartPolicy':'Never',", "");
        cluster.passSeconds(1);
        fail("reboot");
        cluster.passSeconds(63);
        assertThat(cluster.pod("job").at("/status/phase").asString()).isEqualTo("Failed");
    }

    @Test
    void aNodeBecomesReadyAfterItsStartTime() {
        cluster.createNode(
                """
                        {'metadata':{'name':'slow','annotations':{'kwok.x-k8s.io/node':'fake','myriad.io/start-seconds':'30'}}}""");
        cluster.passSeconds(28);
        assertThat(condition(cluster.node("slow"), "Ready")).isEqualTo("False");
        cluster.passSeconds(3);
        assertThat(condition(cluster.node("slow"), "Ready")).isEqualTo("True");
    }

    @Test
    void anInvalidValueIsReportedOnceAndIgnored() {
        fail("melt");
        cluster.annotate(NODE, "'myriad.io/reboot-seconds':'-1'");
        cluster.passSeconds(60);
        assertThat(cluster.events).hasSize(2).allMatch(event -> event.startsWith("node-0 InvalidAnnotation"));
        assertThat(cluster.events.getFirst()).contains("\"melt\"", "unreachable, not-ready");
        assertThat(cluster.writes).isNotEmpty().allMatch(write -> write.contains("lease"));
    }
}
