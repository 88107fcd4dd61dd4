package io.myriad.hollow.pod;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.api.codec.ObjectBytes;
import io.myriad.hollow.api.FakeNodeApi;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.model.BehaviorRules;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.model.PodViewReader;
import io.myriad.hollow.model.Shard;
import io.myriad.hollow.node.NodeLoop;
import io.myriad.hollow.node.NodeLoopFixture;
import io.myriad.hollow.node.TestNode;

import static org.assertj.core.api.Assertions.assertThat;

/** A pod that cannot be processed fails alone, and errors end neither the loop nor a kubelet's duties. */
class PodIsolationTest {
    private static final String CONTAINERS = "'containers':[{'name':'c','image':'app'}]";
    private static final String JOB = "'restartPolicy':'Never','containers':[{'name':'c','image':'app','command':%s}]";

    private final TestNode node = new TestNode();

    private String phase() {
        return node.status().path("phase").asString();
    }

    private void anotherPodStarts() {
        node.tell(new NodeInput.PodSeen(0, null, node.pod("other", "", CONTAINERS, "")));
        node.pass(200);
        assertThat(node.api.podPatches.getLast().path("metadata").path("uid").asString()).isEqualTo("uid-other");
        assertThat(phase()).isEqualTo("Running");
    }

    @Test
    void variablesThatDoubleFailTheContainerWithAnEvent() {
        String variables = IntStream.range(1, 40)
                .mapToObj(i -> ",{'name':'V%d','value':'$(V%d)$(V%2$d)'}".formatted(i, i - 1))
                .collect(Collectors.joining());
        node.see("", JOB.formatted("['true'],'env':[{'name':'V0','value':'ab'}" + variables + "]"), "");
        node.pass(1_300);
        assertThat(phase()).isEqualTo("Failed");
        assertThat(node.container().path("state").path("terminated").path("exitCode").asInt()).isEqualTo(128);
        assertThat(node.events()).anyMatch(event -> event.startsWith("web/c Failed: ")
                && event.contains("argument list too long"));
        anotherPodStarts();
    }

    @Test
    void aPodStartsWhileItsCommandWaitsAndEndsOnlyAfterIt() {
        node.executorIsBusy = true;
        node.see("", JOB.formatted("['sh','-c','sleep 2; exit 3']"), "");
        node.pass(5_000);
        assertThat(phase()).isEqualTo("Running");
        node.executorIsBusy = false;
        node.pass(100);
        assertThat(node.container().path("state").path("terminated").path("exitCode").asInt()).isEqualTo(3);
    }

    @Test
    void podsShareARunWhichIsCancelledWhenTheLastOfThemGoes() {
        node.executorIsBusy = true;
        List<PodView> pods = Stream.of("a", "b").map(name -> node.pod(name, "", JOB.formatted("['false']"), ""))
                .toList();
        pods.forEach(pod -> node.tell(new NodeInput.PodSeen(0, null, pod)));
        assertThat(node.api.commands).hasSize(1);
        Future<?> run = node.api.commands.values().iterator().next();
        node.tell(new NodeInput.PodSeen(0, pods.get(0), null));
        assertThat(run.isCancelled()).isFalse();
        node.tell(new NodeInput.PodSeen(0, pods.get(1), null));
        assertThat(run.isCancelled()).isTrue();
    }

    @Test
    void aLoopOfVeryLongSleepsRunsForEver() {
        node.see("", JOB.formatted("['sh','-c','while :; do sleep 999999999d; done']"), "");
        node.pass(5_000);
        assertThat(phase()).isEqualTo("Running");
    }

    /** When the pod is seen, in its timer, and in each of its writes. */
    @ParameterizedTest
    @ValueSource(strings = {"run commands", "event Started", "pod web Pending", "pod web Running"})
    void anErrorFailsOnlyItsPodWhichCanStillBeDeleted(String call) {
        String spec = JOB.formatted("['sleep','900']");
        node.api.failing = call;
        node.see("", spec, "");
        node.pass(300);
        assertThat(phase()).isEqualTo("Failed");
        assertThat(node.condition("Ready").path("status").asString()).isEqualTo("False");
        assertThat(node.events()).anyMatch(event -> event.startsWith("web UnexpectedError: "));
        anotherPodStarts();
        node.see("'deletionTimestamp':'2026-01-01T00:00:00Z','deletionGracePeriodSeconds':30", spec,
                "'phase':'Failed'");
        assertThat(node.api.take()).contains("delete web");
    }

    @Test
    void aPodWhoseStatusIsTooLargeFailsInsteadOfBeingWrittenAgain() {
        node.see("", CONTAINERS, "");
        node.api.take();
        node.tell(new NodeInput.PodWritten(0, "uid-web", 413));
        node.pass(5_000);
        assertThat(node.api.podPatches).hasSize(2);
        assertThat(node.status().path("message").asString()).endsWith("its status is too large to be stored");
    }

    @Test
    void anErrorInTheExecutorFailsThePod() {
        node.executorIsBusy = true;
        node.see("", JOB.formatted("['true']"), "");
        node.tell(new NodeInput.CommandsRun(0, node.api.commands.keySet().iterator().next().key(), null, "on purpose"));
        node.pass(100);
        assertThat(node.status().path("message").asString()).endsWith("on purpose");
    }

    @Test
    void aPodThatCannotBeReadFailsWithAnEvent() {

        PodView pod = new PodViewReader(BehaviorRules.NONE).read(ObjectBytes.of("""
                {"metadata": {"name": "odd", "namespace": "default", "uid": "uid-odd"},
                 "spec": {"containers": [{"name": "c", "resources": {"requests": {"cpu": "much"}}}]}}"""
                .getBytes(StandardCharsets.UTF_8)));
        node.tell(new NodeInput.PodSeen(0, null, pod));
        assertThat(phase()).isEqualTo("Failed");
        assertThat(node.events()).anyMatch(event -> event.startsWith("odd UnexpectedError: "));
    }

    @Test
    void aLeaseIsRenewedAfterAnErrorInItsTimer() {
        node.api.failing = "renew lease";
        node.advance(11_000);
        node.advance(1_100);
        assertThat(node.api.failing).isEmpty();
        assertThat(node.api.take()).contains("renew lease node-0");
    }

    @Test
    void aLeaseIsRenewedAfterAnErrorInTheAnswerToIt() {
        node.advance(11_000);
        node.api.take();
        node.api.failing = "read lease";
        node.tell(new NodeInput.LeaseWritten(0, 409, new byte[0]));
        node.advance(2_000);
        assertThat(node.api.take()).contains("renew lease node-0");
        anotherPodStarts();
    }

    @Test
    void anErrorOutsideOfAnyKubeletMakesTheLoopNotLive() {
        NodeLoop loop = new NodeLoop(NodeLoopFixture.profile(0, false), Shard.ALL, FakeNodeApi.nodes(1), node.api,
                node.api, () -> Instant.EPOCH,
                new Random(1),
                0);
        assertThat(loop.isLive()).isTrue();
        node.api.failing = "watch nodes";
        loop.run(() -> 0);
        assertThat(loop.isLive()).isFalse();
    }

    @Test
    void aVolumeWhoseSecretCannotExistKeepsThePodWaiting() {
        node.see("", """
                'containers':[{'name':'c','image':'app','volumeMounts':[{'name':'v','mountPath':'/v'}]}],
                'volumes':[{'name':'v','secret':{'secretName':'a/b'}}]""", "");
        node.pass(2_000);
        assertThat(phase()).isEqualTo("Pending");
        assertThat(node.events())
                .containsExactly(
                        "web FailedMount: MountVolume.SetUp failed for volume \"v\" : secret \"a/b\" not found");
    }
}
