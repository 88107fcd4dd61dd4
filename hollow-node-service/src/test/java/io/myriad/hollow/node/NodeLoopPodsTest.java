package io.myriad.hollow.node;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.testing.Encodings;
import io.myriad.hollow.api.FakeNodeApi;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.model.BehaviorRules;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.model.PodViewReader;

import static org.assertj.core.api.Assertions.assertThat;

/** What a node writes about its pods. */
class NodeLoopPodsTest extends NodeLoopFixture {
    private static PodView view(String json) {
        ObjectNode pod = (ObjectNode) JsonMapper.shared().readTree(json.replace('\'', '"'));
        ObjectNode metadata = pod.withObject("metadata");
        if (!metadata.has("uid")) {
            metadata.put("uid", "uid-" + metadata.path("name").asString());
        }
        metadata.put("namespace", "default");
        return new PodViewReader(BehaviorRules.NONE)
                .read(Encodings.of(new GroupVersionKind("", "v1", "Pod"), pod).protobuf());
    }

    private static PodView web(String metadata, String status) {
        return view("{'metadata':{'name':'web','generation':1" + metadata
                + "},'spec':{'containers':[{'name':'c','image':'nginx'}]},'status':{" + status + "}}");
    }

    private JsonNode lastStatus() {
        return api.podPatches.getLast().path("status");
    }

    private void answerPod(int code) {
        tell(new NodeInput.PodWritten(0, "uid-web", code));
    }

    /** What was called about pods since the last time this was asked. */
    private List<String> podCalls() {
        return api.take().stream().filter(call -> !call.contains("lease")).toList();
    }

    @Test
    void startsAPod() {
        registered();
        tell(new NodeInput.PodSeen(0, null, web("", "'phase':'Pending'")));
        assertThat(podCalls()).containsExactly("pod web Pending");
        assertThat(lastStatus().path("containerStatuses").path(0).path("state").path("waiting").path("reason")
                .asString()).isEqualTo("ContainerCreating");
        assertThat(condition(lastStatus(), "Ready")).isEqualTo("FalseContainersNotReady");
        answerPod(200);
        pass(130);
        assertThat(podCalls()).containsExactly("pod web Running");
        JsonNode status = lastStatus();
        assertThat(status.path("podIP").asString()).isEqualTo("10.128.0.2");
        assertThat(status.path("hostIP").asString()).isEqualTo("10.64.0.1");
        for (String type : List.of("PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady")) {
            assertThat(condition(status, type)).as(type).isEqualTo("True");
        }
        assertThat(status.path("containerStatuses").path(0).path("state").path("running").has("startedAt")).isTrue();
        assertThat(status.path("startTime").asString()).isEqualTo("2026-01-01T00:00:00Z");
        assertThat(api.events).containsExactly(
                "web/c Pulled: Container image \"nginx\" already present on machine and can be accessed by the pod",
                "web/c Created: Container created", "web/c Started: Container started");
    }

    @Test
    void reportsOnlyTheNewestStatusWhenAnswersAreSlow() {
        registered();
        tell(new NodeInput.PodSeen(0, null, web("", "")));
        pass(1_000);
        assertThat(podCalls()).containsExactly("pod web Pending");
        answerPod(200);
        assertThat(podCalls()).containsExactly("pod web Running");
        answerPod(200);
        pass(1_000);
        assertThat(podCalls()).isEmpty();
    }

    @Test
    void withoutADelayItRunsAtOnce() {
        loop = loop(1, 0);
        registered();
        tell(new NodeInput.PodSeen(0, null, web("", "")));
        assertThat(podCalls()).containsExactly("pod web Running");
    }

    @Test
    void runsInitContainersFirst() {
        registered();
        tell(new NodeInput.PodSeen(0, null, view("{'metadata':{'name':'web'},'spec':{'containers':[{'name':'c'}],"
                + "'initContainers':[{'name':'i'},{'name':'s','restartPolicy':'Always'}]}}")));
        assertThat(condition(lastStatus(), "Initialized")).isEqualTo("FalseContainersNotInitialized");
        answerPod(200);
        pass(200);
        JsonNode init = lastStatus().path("initContainerStatuses");
        assertThat(init.path(0).path("state").path("terminated").path("reason").asString()).isEqualTo("Completed");
        assertThat(init.path(1).path("state").has("running")).isTrue();
        assertThat(api.events.stream().filter(event -> event.contains("Started")).toList())
                .containsExactly("web/i Started: Container started", "web/s Started: Container started",
                        "web/c Started: Container started");
    }

    private PodView running() {
        registered();
        tell(new NodeInput.PodSeen(0, null, web("", "")));
        answerPod(200);
        pass(200);
        answerPod(200);
        podCalls();
        api.events.clear();
        return web("", "'phase':'Running','podIP':'10.128.0.2','containerStatuses':[{'name':'c',"
                + "'state':{'running':{'startedAt':'2026-01-01T00:00:00Z'}}}]");
    }

    @ParameterizedTest
    @CsvSource({"'10.1.0.0/24,fd00:1::/64', '10.1.0.2,fd00:1::2', '10.64.0.1,fd00:10:64::1'",
            "'fd00:1::/64,10.1.0.0/24', 'fd00:1::2,10.1.0.2', 'fd00:10:64::1,10.64.0.1'",
            "fd00:1::/64, fd00:1::2, fd00:10:64::1"})
    void podsAndNodesHaveAnAddressOfEachFamily(String ranges, String ofPod, String ofNode) {
        exist(withoutStatus(ranges));
        assertThat(api.bodies.getLast().path("status").path("addresses").valueStream()
                .filter(address -> address.path("type").asString("").equals("InternalIP"))
                .map(address -> address.path("address").asString())).containsExactly(ofNode.split(","));
        assertThat(api.bodies.getLast().path("status").path("nodeInfo").path("containerRuntimeVersion").asString())
                .startsWith("hollow://");
        tell(new NodeInput.PodSeen(0, null, web("", "'phase':'Pending'")));
        answerPod(200);
        pass(130);
        assertThat(lastStatus().path("podIPs").findValuesAsString("ip")).containsExactly(ofPod.split(","));
        assertThat(lastStatus().path("hostIPs").findValuesAsString("ip")).containsExactly(ofNode.split(","));
        assertThat(ofPod).startsWith(lastStatus().path("podIP").asString());
    }

    @Test
    void endsADeletedPodInItsTime() {
        PodView pod = running();
        tell(new NodeInput.PodSeen(0, pod,
                web(",'deletionTimestamp':'2026-01-01T00:00:00Z','deletionGracePeriodSeconds':30",
                        "'phase':'Running'")));
        assertThat(podCalls()).isEmpty();
        assertThat(api.events).containsExactly("web/c Killing: Stopping container c");
        pass(250);
        assertThat(podCalls()).containsExactly("pod web Failed");
        assertThat(lastStatus().path("containerStatuses").path(0).path("state").path("terminated").path("exitCode")
                .asInt(-1)).isEqualTo(143);
        answerPod(200);
        assertThat(podCalls()).containsExactly("delete web");
        answerPod(200);
        tell(new NodeInput.PodSeen(0, pod, null));
        pass(10_000);
        assertThat(podCalls()).isEmpty();
        assertThat(loop.pods()).isZero();
    }

    @Test
    void aPodDeletedBeforeItRanGoesAtOnce() {
        registered();
        tell(new NodeInput.PodSeen(0, null, web(",'deletionTimestamp':'2026-01-01T00:00:00Z'", "'phase':'Pending'")));
        answerPod(200);
        assertThat(podCalls()).containsExactly("pod web Failed", "delete web");
    }

    @Test
    void aFailedDeletionIsTriedAgain() {
        registered();
        tell(new NodeInput.PodSeen(0, null, web(",'deletionTimestamp':'2026-01-01T00:00:00Z'", "")));
        answerPod(200);
        podCalls();
        answerPod(503);
        pass(1_000);
        assertThat(podCalls()).containsExactly("delete web");
        answerPod(404);
        pass(10_000);
        assertThat(podCalls()).isEmpty();
    }

    @Test
    void aFailedStatusIsWrittenAgain() {
        registered();
        tell(new NodeInput.PodSeen(0, null, web("", "")));
        podCalls();
        answerPod(0);
        pass(1_000);
        assertThat(podCalls()).containsExactly("pod web Running");
        answerPod(409);
        pass(1_000);
        assertThat(podCalls()).containsExactly("pod web Running");
        answerPod(404);
        pass(5_000);
        assertThat(podCalls()).isEmpty();
    }

    // ---- what others write

    private static final String RUNNING = "'phase':'Running','podIP':'10.128.0.2','containerStatuses':[{'name':'c',"
            + "'state':{'running':{'startedAt':'2026-01-01T00:00:00Z'}}}],'conditions':[{'type':'Ready','status':'%s'}]";

    @Test
    void aPodThatSomebodyMarksAsNotReadyIsReadyAgainAtOnce() {
        running();
        PodView ready = web("", RUNNING.formatted("True"));
        PodView marked = web("", RUNNING.formatted("False"));
        tell(new NodeInput.PodSeen(0, marked, ready));
        assertThat(podCalls()).isEmpty();
        tell(new NodeInput.PodSeen(0, ready, marked));
        assertThat(podCalls()).hasSize(1);
        assertThat(condition(lastStatus(), "Ready")).isEqualTo("True");
        tell(new NodeInput.PodSeen(0, ready, marked)); // once is enough
        answerPod(200);
        assertThat(podCalls()).isEmpty();
    }

    /** Before that its pods would be marked as not ready again. */
    @Test
    void podsWaitUntilTheirNodeIsReadyAgain() {
        running();
        PodView ready = web("", RUNNING.formatted("True"));
        tell(new NodeInput.PodSeen(0, ready, ready));
        markedUnknown(10);
        tell(new NodeInput.PodSeen(0, ready, web("", RUNNING.formatted("False"))));
        assertThat(podCalls()).containsExactly("status node-0");
        tell(new NodeInput.StatusWritten(0, 200, 11));
        assertThat(podCalls()).hasSize(1);
        assertThat(condition(lastStatus(), "Ready")).isEqualTo("True");
    }

    @Test
    void aPodThatWasNotReadyWhenThisProcessBeganIsReadyAtOnce() {
        registered();
        tell(new NodeInput.PodSeen(0, null, web("", RUNNING.formatted("False"))));
        assertThat(podCalls()).hasSize(1);
        assertThat(condition(lastStatus(), "Ready")).isEqualTo("True");
    }

    /** The watch has not shown the status that was written; the second review with a renewal writes it again. */
    @Test
    void aStatusThatWasLostIsWrittenAgain() {
        running();
        for (int renewal = 0; renewal < 2; renewal++) {
            assertThat(podCalls()).isEmpty();
            tell(new NodeInput.LeaseWritten(0, 200, FakeNodeApi.lease("2")));
        }
        assertThat(podCalls()).containsExactly("pod web Running");
    }

    @Test
    void aDeletionThatWasLostIsSentAgain() {
        PodView pod = running();
        tell(new NodeInput.PodSeen(0, pod,
                web(",'deletionTimestamp':'2026-01-01T00:00:00Z','deletionGracePeriodSeconds':30", "")));
        pass(250);
        answerPod(422);
        assertThat(podCalls()).containsExactly("pod web Failed", "delete web");
        answerPod(200);
        tell(new NodeInput.LeaseWritten(0, 200, FakeNodeApi.lease("2")));
        assertThat(podCalls()).isEmpty();
        tell(new NodeInput.LeaseWritten(0, 200, FakeNodeApi.lease("3")));
        assertThat(podCalls()).containsExactly("delete web");
    }

    @Test
    void takesOverANodeThatExists() {
        exist(withoutStatus("10.200.1.0/24"));
        assertThat(api.take()).contains("status node-0", "watch node-0");
        tell(new NodeInput.PodSeen(0, null, web("", "")));
        pass(200);
        answerPod(200);
        pass(200);
        assertThat(lastStatus().path("podIP").asString()).isEqualTo("10.200.1.2");
    }

    @Test
    void podsThatRanBeforeGoOnRunning() {
        registered();
        PodView pod = web("", "'phase':'Running','podIP':'10.128.0.2','containerStatuses':[{'name':'c',"
                + "'restartCount':3,'state':{'running':{'startedAt':'2025-12-31T00:00:00Z'}}}],"
                + "'conditions':[{'type':'Ready','status':'True'}]");
        tell(new NodeInput.PodSeen(0, null, pod));
        pass(5_000);
        assertThat(podCalls()).isEmpty();
        tell(new NodeInput.PodSeen(0, null,
                view("{'metadata':{'name':'other'},'spec':{'containers':[{'name':'c'}]}}")));
        tell(new NodeInput.PodWritten(0, "uid-other", 200));
        pass(200);
        assertThat(lastStatus().path("podIP").asString()).isNotEqualTo("10.128.0.2");
    }

    @Test
    void aPodOfAJobEndsInItsTime() {
        registered();
        tell(new NodeInput.PodSeen(0, null, view("{'metadata':{'name':'web','annotations':{'myriad.io/run-seconds':'3',"
                + "'myriad.io/exit-code':'2'}},'spec':{'restartPolicy':'Never','containers':[{'name':'c'}]}}")));
        answerPod(200);
        pass(200);
        answerPod(200);
        podCalls();
        pass(2_000);
        assertThat(podCalls()).isEmpty();
        pass(1_200);
        assertThat(podCalls()).containsExactly("pod web Failed");
        assertThat(condition(lastStatus(), "Ready")).isEqualTo("FalsePodFailed");
        assertThat(lastStatus().path("containerStatuses").path(0).path("state").path("terminated").path("exitCode")
                .asInt()).isEqualTo(2);
    }

    @Test
    void readinessGatesHoldAPodBack() {
        registered();
        String gated = "{'metadata':{'name':'web'},'spec':{'readinessGates':[{'conditionType':'x/y'}],"
                + "'containers':[{'name':'c'}]},'status':{%s}}";
        PodView before = view(gated.formatted(""));
        tell(new NodeInput.PodSeen(0, null, before));
        answerPod(200);
        pass(200);
        answerPod(200);
        assertThat(condition(lastStatus(), "Ready")).isEqualTo("FalseReadinessGatesNotReady");
        assertThat(condition(lastStatus(), "ContainersReady")).isEqualTo("True");
        tell(new NodeInput.PodSeen(0, before, view(gated.formatted("'conditions':[{'type':'x/y','status':'True'}]"))));
        assertThat(condition(lastStatus(), "Ready")).isEqualTo("True");
    }

    @Test
    void aNewImageStartsTheContainerAgain() {
        PodView pod = running();
        tell(new NodeInput.PodSeen(0, pod, view("{'metadata':{'name':'web','generation':2},'spec':{'containers':"
                + "[{'name':'c','image':'nginx:2'}]},'status':{'phase':'Running'}}")));
        answerPod(200);
        pass(250);
        JsonNode container = lastStatus().path("containerStatuses").path(0);
        assertThat(container.path("restartCount").asInt()).isOne();
        assertThat(container.path("image").asString()).isEqualTo("nginx:2");
        assertThat(lastStatus().path("observedGeneration").asInt()).isEqualTo(2);
    }

    @Test
    void aPodOfTheSameNameIsAnother() {
        PodView pod = running();
        PodView successor = view("{'metadata':{'name':'web','uid':'uid-2'},'spec':{'containers':[{'name':'c'}]}}");
        tell(new NodeInput.PodSeen(0, pod, successor));
        assertThat(podCalls()).containsExactly("pod web Pending");
        assertThat(loop.pods()).isOne();
    }

    @Test
    void podsOnTheHostsNetworkHaveItsAddress() {
        registered();
        tell(new NodeInput.PodSeen(0, null, view("{'metadata':{'name':'web'},'spec':{'hostNetwork':true,"
                + "'containers':[{'name':'c'}]}}")));
        answerPod(200);
        pass(200);
        assertThat(lastStatus().path("podIP").asString()).isEqualTo("10.64.0.1");
    }
}
