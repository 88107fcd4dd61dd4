package io.myriad.hollow.core;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** What a node writes about itself: its registration, Lease and status. */
class NodeLoopTest extends NodeLoopFixture {
    @Test
    void registersAndKeepsItsLease() {
        pass(10);
        assertThat(api.take()).containsExactly("register node-0");
        tell(new NodeInput.Registered(0, 201, true, true, "node-uid", "10.128.0.0/24", new byte[0]));
        assertThat(api.take()).containsExactly("create lease node-0", "watch node-0");
        JsonNode created = api.leases.getLast();
        assertThat(created.path("metadata").path("ownerReferences").path(0).path("uid").asString())
                .isEqualTo("node-uid");
        assertThat(created.path("spec").path("leaseDurationSeconds").asInt()).isEqualTo(40);
        assertThat(api.events).containsExactly("node-0 Starting: Starting kubelet.",
                "node-0 NodeReady: Node node-0 status is now: NodeReady");
        assertThat(loop.readyNodes()).isZero();
        tell(new NodeInput.LeaseWritten(0, 201, FakeNodeApi.lease("7")));
        assertThat(loop.readyNodes()).isOne();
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
        pass(10);
        tell(new NodeInput.Registered(0, 200, false, false, "node-uid", "", new byte[0]));
        api.take();
        tell(new NodeInput.LeaseWritten(0, 409, new byte[0]));
        assertThat(api.take()).containsExactly("read lease node-0");
        tell(new NodeInput.LeaseWritten(0, 200, FakeNodeApi.lease("5")));
        pass(10_100);
        assertThat(api.take()).contains("renew lease node-0");
        tell(new NodeInput.LeaseWritten(0, 404, new byte[0]));
        pass(2_000);
        assertThat(api.take()).containsExactly("create lease node-0");
    }

    @Test
    void triesAgainWhenTheServerDoesNotAnswer() {
        pass(10);
        tell(new NodeInput.Registered(0, 0, true, true, "", "", new byte[0]));
        api.take();
        pass(2_000);
        assertThat(api.take()).containsExactly("register node-0");
    }

    @Test
    void reportsItsStatusAtLongIntervals() {
        registered();
        pass(250_000);
        api.take();
        pass(81_000);
        assertThat(api.take()).containsOnlyOnce("status node-0");
        assertThat(condition(api.bodies.getLast().path("status"), "Ready")).isEqualTo("TrueKubeletReady");
        tell(new NodeInput.StatusWritten(0, 404, 0));
        pass(1_000_000);
        assertThat(api.take()).isEmpty(); // somebody has deleted the node
    }

    @Test
    void aNodeWhoseStatusIsRightReportsItLater() {
        pass(10);
        tell(new NodeInput.Registered(0, 200, false, true, "node-uid", "", FakeNodeApi.lease("7")));
        assertThat(api.take()).contains("watch node-0").doesNotContain("status node-0");
        pass(300_000);
        assertThat(api.take()).containsOnlyOnce("status node-0");
    }

    @Test
    void aNodeThatSomebodyHasMarkedReportsItsStatusAtOnce() {
        pass(10);
        tell(new NodeInput.StatusDiffers(0, 5));
        tell(new NodeInput.Registered(0, 200, false, true, "node-uid", "", FakeNodeApi.lease("7")));
        assertThat(api.take()).contains("status node-0");
    }

    @Test
    void renewsTheLeaseOfANodeThatExists() {
        pass(10);
        tell(new NodeInput.Registered(0, 200, false, false, "node-uid", "", FakeNodeApi.lease("7")));
        assertThat(api.take()).contains("renew lease node-0").doesNotContain("create lease node-0");
    }

    @Test
    void theNodeItRegistersIsHealthyAndHasRoom() {
        pass(10);
        JsonNode node = api.bodies.getFirst();
        assertThat(node.path("spec").path("podCIDR").asString()).isEqualTo("10.128.0.0/24");
        assertThat(node.path("spec").has("taints")).isFalse();
        assertThat(node.path("status").path("allocatable").path("cpu").asString()).isEqualTo("32");
        assertThat(node.path("status").path("allocatable").path("pods").asString()).isEqualTo("110");
        assertThat(condition(node.path("status"), "Ready")).isEqualTo("TrueKubeletReady");
        assertThat(condition(node.path("status"), "DiskPressure")).isEqualTo("FalseKubeletHasNoDiskPressure");
    }

    @Test
    void aNodeThatExistsGetsWhatItLacks() {
        JsonNode plain = NodeObjects.node(profile(0, false), "node-0", 0, START);
        JsonNode tainted = NodeObjects.node(profile(0, true), "node-0", 0, START);
        JsonNode old = JsonMapper.shared().readTree("""
                {"metadata":{"labels":{"a":"b"}},"spec":{"taints":[{"key":"a","effect":"NoExecute"}]}}""");
        String label = "\"metadata\":{\"labels\":{\"myriad.io/simulated\":\"true\"}}";
        String taint = "\"spec\":{\"taints\":[{\"key\":\"myriad.io/simulated\",\"value\":\"true\",\"effect\":\"NoSchedule\"}]}";
        assertThat(NodeObjects.missing(old, plain)).hasToString("{" + label + "}");
        assertThat(NodeObjects.missing(old, tainted)).hasToString("{" + label + "," + taint + "}");
        assertThat(NodeObjects.missing(plain, tainted)).hasToString("{" + taint + "}");
        assertThat(NodeObjects.missing(tainted, tainted)).isEmpty();
        assertThat(NodeObjects.missing(tainted, plain)).as("a taint stays until somebody removes it").isEmpty();
    }

    @Test
    void manyNodesRenewSpreadOverTheInterval() {
        loop = loop(400, 0);
        pass(50);
        for (int i = 0; i < 400; i++) {
            loop.submit(new NodeInput.Registered(i, 201, true, true, "uid", "", new byte[0]));
            loop.submit(new NodeInput.LeaseWritten(i, 201, FakeNodeApi.lease("1")));
        }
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
        tell(new NodeInput.StatusDiffers(0, 10));
        assertThat(api.take()).containsExactly("status node-0");
        JsonNode ready = api.bodies.getLast().path("status").path("conditions").path(3);
        assertThat(ready.path("lastTransitionTime").asString("")).isNotEmpty();
        tell(new NodeInput.StatusDiffers(0, 12));
        assertThat(api.take()).isEmpty();
        tell(new NodeInput.StatusWritten(0, 200, 11));
        assertThat(api.take()).as("somebody has written after it").containsExactly("status node-0");
        tell(new NodeInput.StatusWritten(0, 200, 13));
        tell(new NodeInput.StatusDiffers(0, 12));
        assertThat(api.take()).as("the watch is late").isEmpty();
        pass(250_000);
        assertThat(api.take()).doesNotContain("status node-0");
        pass(81_000);
        assertThat(api.take()).containsOnlyOnce("status node-0");
    }

    /** Its data may have been replaced by a backup. */
    @Test
    void aNodeSaysAgainThatItIsThereWhenTheApiDoesNotKnowItsLease() {
        registered();
        tell(new NodeInput.StatusDiffers(0, 100));
        tell(new NodeInput.StatusWritten(0, 200, 101));
        api.take();
        tell(new NodeInput.StatusDiffers(0, 50));
        assertThat(api.take()).isEmpty();
        tell(new NodeInput.LeaseWritten(0, 409, new byte[0]));
        assertThat(api.take()).contains("status node-0");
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
}
