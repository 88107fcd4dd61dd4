package io.myriad.hollow.node;

import java.util.Map;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.hollow.api.FakeNodeApi;
import io.myriad.hollow.api.NodeInput;

import static org.assertj.core.api.Assertions.assertThat;

/** What a node writes about itself: its registration, Lease and status. */
class NodeLoopTest extends NodeLoopFixture {
    @Test
    void registersAndKeepsItsLease() {
        tell(new NodeInput.NodesListed(Map.of()));
        assertThat(api.take()).containsExactly("register node-0");
        tell(FakeNodeApi.seen(api.bodies.getFirst(), 1));
        assertThat(api.take()).containsExactly("create lease node-0");
        JsonNode created = api.leases.getLast();
        assertThat(created.path("metadata").path("ownerReferences").path(0).path("uid").asString())
                .isEqualTo("node-uid");
        assertThat(created.path("spec").path("leaseDurationSeconds").asInt()).isEqualTo(40);
        assertThat(loop.readyNodes()).isZero();
        tell(new NodeInput.LeaseWritten(0, 201, FakeNodeApi.lease("7")));
        assertThat(loop.readyNodes()).isOne();
        assertThat(api.take()).containsExactly("watch node-0");
        assertThat(api.events).containsExactly("node-0 Starting: Starting kubelet.",
                "node-0 NodeReady: Node node-0 status is now: NodeReady");
        pass(10_100);
        assertThat(api.take()).containsExactly("renew lease node-0");
        JsonNode renewed = api.leases.getLast();
        assertThat(renewed.path("metadata").path("resourceVersion").asString()).isEqualTo("7");
        assertThat(renewed.path("spec").path("leaseDurationSeconds").asInt()).isEqualTo(40);
        assertThat(renewed.path("spec").path("renewTime").asString()).isGreaterThan("2026-01-01T00:00:0");
    }

    @Test
    void renewsEveryTenSecondsOneAtATime() {
        registered();
        pass(10_100);
        int renewals = 0;
        for (int i = 0; i < 10; i++) {
            renewals += api.take().size();
            tell(new NodeInput.LeaseWritten(0, 200, FakeNodeApi.lease("8")));
            pass(10_500);
        }
        assertThat(renewals).isEqualTo(10);
        api.take();
        pass(60_000); // no answer yet: nothing more is sent
        assertThat(api.take()).isEmpty();
    }

    @Test
    void takesUpALeaseThatSomebodyElseHasWritten() {
        tell(FakeNodeApi.seen(manifest(0), 1));
        tell(new NodeInput.NodesListed(Map.of()));
        api.take();
        tell(new NodeInput.LeaseWritten(0, 409, new byte[0]));
        assertThat(api.take()).containsExactly("read lease node-0");
        tell(new NodeInput.LeaseWritten(0, 200, FakeNodeApi.lease("5")));
        assertThat(api.take()).contains("renew lease node-0");
        tell(new NodeInput.LeaseWritten(0, 404, new byte[0]));
        pass(2_000);
        assertThat(api.take()).containsExactly("create lease node-0");
    }

    @Test
    void triesAgainWhenTheServerDoesNotAnswer() {
        tell(new NodeInput.NodesListed(Map.of()));
        tell(new NodeInput.Registered("node-0", 0));
        api.take();
        pass(2_000);
        assertThat(api.take()).containsExactly("register node-0");
    }

    @Test
    void reportsItsStatusAtLongIntervals() {
        registered();
        pass(149_000);
        assertThat(api.take()).doesNotContain("status node-0");
        pass(302_000);
        assertThat(api.take()).containsOnlyOnce("status node-0");
        assertThat(condition(api.bodies.getLast().path("status"), "Ready")).isEqualTo("TrueKubeletReady");
        tell(new NodeInput.StatusWritten(0, 404, 0));
        tell(new NodeInput.NodeGone("node-0"));
        api.take();
        pass(1_000_000);
        assertThat(api.take()).isEmpty(); // somebody has deleted the node
    }

    @Test
    void nodesThatRegisteredTogetherSpreadTheirReportsOverAnInterval() {
        loop = loop(400, 0);
        exist(IntStream.range(0, 400).mapToObj(NodeLoopFixture::manifest).toArray(ObjectNode[]::new));
        pass(150_000);
        api.take();
        for (int minute = 0; minute < 5; minute++) {
            pass(60_000);
            assertThat(api.take()).filteredOn(call -> call.startsWith("status ")).hasSizeBetween(55, 105);
        }
    }

    @Test
    void aNodeWhoseStatusIsRightReportsItLater() {
        tell(FakeNodeApi.seen(manifest(0), 1));
        takeOver();
        assertThat(api.take()).contains("watch node-0").doesNotContain("status node-0");
        pass(300_000);
        assertThat(api.take()).containsOnlyOnce("status node-0");
    }

    @Test
    void aNodeThatSomebodyHasMarkedReportsItsStatusAtOnce() {
        markedUnknown(5);
        takeOver();
        assertThat(api.take()).contains("status node-0");
    }

    @Test
    void renewsTheLeaseOfANodeThatExists() {
        tell(FakeNodeApi.seen(manifest(0), 1));
        takeOver();
        assertThat(api.take()).contains("renew lease node-0").doesNotContain("create lease node-0");
    }

    @Test
    void theNodeItRegistersIsHealthyAndHasRoom() {
        JsonNode node = manifest(0);
        assertThat(node.path("spec").path("podCIDR").asString()).isEqualTo("10.128.0.0/24");
        assertThat(node.path("spec").has("taints")).isFalse();
        assertThat(node.path("status").path("allocatable").path("cpu").asString()).isEqualTo("32");
        assertThat(node.path("status").path("allocatable").path("pods").asString()).isEqualTo("110");
        assertThat(condition(node.path("status"), "Ready")).isEqualTo("TrueKubeletReady");
        assertThat(condition(node.path("status"), "DiskPressure")).isEqualTo("FalseKubeletHasNoDiskPressure");
    }

    /** Lists node-0 with an existing Lease, and answers the renewal. */
    private void takeOver() {
        tell(new NodeInput.NodesListed(Map.of("node-0", FakeNodeApi.lease("7"))));
        tell(new NodeInput.LeaseWritten(0, 200, FakeNodeApi.lease("8")));
    }

    @Test
    void manyNodesRenewSpreadOverTheInterval() {
        loop = loop(400, 0);
        exist(IntStream.range(0, 400).mapToObj(NodeLoopFixture::manifest).toArray(ObjectNode[]::new));
        assertRenewalsAreSpread();

        pass(20_000); // the server stands still, and then answers all at once
        for (int i = 0; i < 400; i++) {
            loop.submit(new NodeInput.LeaseWritten(i, 200, FakeNodeApi.lease("2")));
        }
        assertRenewalsAreSpread();
    }

    private void assertRenewalsAreSpread() {
        pass(10);
        api.take();
        int max = 0;
        int all = 0;
        for (int second = 0; second < 10; second++) {
            pass(1_000);
            int renewals = api.take().size();
            max = Math.max(max, renewals);
            all += renewals;
        }
        assertThat(all).isGreaterThan(380);
        assertThat(max).isLessThan(80);
    }

    /** As after a pause, when the node counted as lost. */
    @Test
    void aNodeThatCountsAsLostSaysAtOnceThatItIsNot() {
        registered();
        markedUnknown(10);
        assertThat(api.take()).containsExactly("status node-0");
        JsonNode ready = api.bodies.getLast().path("status").path("conditions").path(3);
        assertThat(ready.path("lastTransitionTime").asString("")).isNotEmpty();
        markedUnknown(12);
        assertThat(api.take()).isEmpty();
        tell(new NodeInput.StatusWritten(0, 200, 11));
        assertThat(api.take()).as("somebody has written after it").containsExactly("status node-0");
        tell(new NodeInput.StatusWritten(0, 200, 13));
        markedUnknown(12);
        assertThat(api.take()).as("the watch is late").isEmpty();
        pass(149_000);
        assertThat(api.take()).doesNotContain("status node-0");
        pass(302_000);
        assertThat(api.take()).containsOnlyOnce("status node-0");
    }

    /** Its data may have been replaced by a backup. */
    @Test
    void aNodeSaysAgainThatItIsThereWhenTheApiDoesNotKnowItsLease() {
        registered();
        markedUnknown(100);
        tell(new NodeInput.StatusWritten(0, 200, 101));
        api.take();
        markedUnknown(50);
        assertThat(api.take()).isEmpty();
        tell(new NodeInput.LeaseWritten(0, 409, new byte[0]));
        tell(new NodeInput.LeaseWritten(0, 200, FakeNodeApi.lease("1")));
        tell(new NodeInput.LeaseWritten(0, 200, FakeNodeApi.lease("2")));
        assertThat(api.take()).containsExactly("read lease node-0", "renew lease node-0", "status node-0");
    }

    /** The watch that would say so was broken as well, and is one of a thousand that begin again. */
    @Test
    void aNodeWhoseLeaseHadEndedSaysThatItIsThere() {
        registered();
        pass(10_100);
        api.take();
        now += 20_000;
        tell(new NodeInput.LeaseWritten(0, 200, FakeNodeApi.lease("2")));
        assertThat(api.take()).as("it has not ended yet").isEmpty();
        now += 60_000; // the process stands still
        pass(10);
        assertThat(api.take()).containsExactly("renew lease node-0");
        tell(new NodeInput.LeaseWritten(0, 200, FakeNodeApi.lease("3")));
        assertThat(api.take()).containsExactly("status node-0");
    }

    @Test
    void aNodeWhoseRenewalHadToWaitAddsNoStatusToTheLoad() {
        registered();
        pass(10_100);
        assertThat(api.take()).containsExactly("renew lease node-0");
        pass(60_000);
        tell(new NodeInput.LeaseWritten(0, 200, FakeNodeApi.lease("2")));
        assertThat(api.take()).isEmpty();
    }

    @Test
    void renewalsAreSentInFourGroupsPerSecond() {
        loop = loop(400, 0);
        exist(IntStream.range(0, 400).mapToObj(NodeLoopFixture::manifest).toArray(ObjectNode[]::new));
        api.take();
        int groups = 0;
        for (int tick = 0; tick < 1_000; tick++) {
            pass(10);
            groups += api.take().isEmpty() ? 0 : 1;
        }
        assertThat(groups).isBetween(35, 40);
    }

    @Test
    void theResponseForALeaseOvertakesABacklogOfOtherMessages() {
        registered();
        pass(10_500);
        api.take();
        for (int i = 0; i < 20_000; i++) {
            loop.submit(new NodeInput.NodeGone("other"));
        }
        tell(new NodeInput.LeaseWritten(0, 409, new byte[0]));
        assertThat(api.take()).containsExactly("read lease node-0");
    }
}
