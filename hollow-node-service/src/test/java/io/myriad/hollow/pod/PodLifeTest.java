package io.myriad.hollow.pod;

import org.junit.jupiter.api.Test;

import io.myriad.hollow.api.FakeNodeApi;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.node.TestNode;

import static org.assertj.core.api.Assertions.assertThat;

/** How pods end, fail and start again, and what their statuses and events say then. */
class PodLifeTest {
    private static final String CONTAINERS = "'containers':[{'name':'c','image':'app'}]";

    private final TestNode node = new TestNode();

    private String phase() {
        return node.status().path("phase").asString();
    }

    // ---- deadlines

    @Test
    void aPodThatIsActiveForTooLongFails() {
        node.see("", CONTAINERS + ",'activeDeadlineSeconds':5", "");
        node.pass(4_800);
        assertThat(phase()).isEqualTo("Running");
        node.events();
        node.pass(500);
        assertThat(phase()).isEqualTo("Failed");
        assertThat(node.status().path("reason").asString()).isEqualTo("DeadlineExceeded");
        assertThat(node.status().path("message").asString())
                .isEqualTo("Pod was active on the node longer than the specified deadline");
        assertThat(node.container().path("state").path("terminated").path("exitCode").asInt()).isEqualTo(143);
        assertThat(node.events()).first().asString().startsWith("web DeadlineExceeded: ");
    }

    @Test
    void theDeadlineCountsFromWhenThePodWasTaken() {
        node.see("", CONTAINERS + ",'activeDeadlineSeconds':60",
                "'phase':'Running','podIP':'10.128.0.2','startTime':'2025-12-31T23:59:05Z','containerStatuses':"
                        + "[{'name':'c','state':{'running':{'startedAt':'2025-12-31T23:59:06Z'}}}]");
        node.pass(4_500);
        assertThat(node.api.podPatches).noneMatch(patch -> patch.path("status").path("phase").asString("")
                .equals("Failed"));
        node.pass(1_000);
        assertThat(phase()).isEqualTo("Failed");
    }

    @Test
    void aShorterDeadlineHolds() {
        node.see("", CONTAINERS, "");
        node.pass(3_000);
        node.see("'generation':2", CONTAINERS + ",'activeDeadlineSeconds':2", "");
        node.pass(300);
        assertThat(phase()).isEqualTo("Failed");
    }

    // ---- containers that end

    private String waiting() {
        return node.container().path("state").path("waiting").path("reason").asString("");
    }

    private int restarts() {
        return node.container().path("restartCount").asInt();
    }

    @Test
    void aPodThatIsNotToRunForEverSucceedsByItself() {
        node.see("", CONTAINERS + ",'restartPolicy':'Never'", "");
        node.pass(500);
        assertThat(phase()).isEqualTo("Running");
        node.pass(1_000);
        assertThat(phase()).isEqualTo("Succeeded");
        assertThat(node.container().path("state").path("terminated").path("reason").asString()).isEqualTo("Completed");
    }

    @Test
    void anOrdinaryPodGoesOnRunning() {
        node.see("", CONTAINERS, "");
        node.pass(60_000);
        assertThat(phase()).isEqualTo("Running");
        assertThat(restarts()).isZero();
    }

    @Test
    void containersThatFailStartAgainAfterLongerAndLongerPauses() {
        node.see("'annotations':{'myriad.io/run-seconds':'2','myriad.io/exit-code':'3'}",
                CONTAINERS + ",'restartPolicy':'OnFailure'", "");
        node.pass(2_300);
        assertThat(phase()).isEqualTo("Running");
        assertThat(node.container().path("state").path("terminated").path("exitCode").asInt()).isEqualTo(3);
        assertThat(node.condition("Ready").path("reason").asString()).isEqualTo("ContainersNotReady");
        node.pass(1_000);
        assertThat(restarts()).isOne(); // at once the first time
        assertThat(node.container().path("lastState").path("terminated").path("exitCode").asInt()).isEqualTo(3);
        node.events();
        node.pass(3_100);
        assertThat(waiting()).isEqualTo("CrashLoopBackOff");
        assertThat(node.container().path("state").path("waiting").path("message").asString())
                .isEqualTo("back-off 10s restarting failed container=c pod=web_default(uid-web)");
        assertThat(phase()).isEqualTo("Running");
        assertThat(node.events())
                .containsExactly("web/c BackOff: Back-off restarting failed container c in pod web_default(uid-web)");
        node.pass(10_100);
        assertThat(restarts()).isEqualTo(2);
        assertThat(node.condition("Ready").path("status").asString()).isEqualTo("True");
        node.pass(3_100);
        assertThat(node.container().path("state").path("waiting").path("message").asString())
                .startsWith("back-off 20s");
    }

    @Test
    void aPodOfADeploymentCrashesOnRequest() {
        node.see("'annotations':{'myriad.io/exit-code':'1'}", CONTAINERS, "");
        node.pass(30_000);
        assertThat(restarts()).isGreaterThan(1);
    }

    /** The API shows what was written: nothing is to be put right. */
    @Test
    void aPauseIsNoDifferenceToPutRight() {
        node.see("'annotations':{'myriad.io/exit-code':'1'}", CONTAINERS, "");
        node.pass(5_000);
        assertThat(waiting()).isEqualTo("CrashLoopBackOff");
        int writes = node.api.podPatches.size();
        node.see("'annotations':{'myriad.io/exit-code':'1'}", CONTAINERS, "'phase':'Running','podIP':'10.128.0.2',"
                + "'containerStatuses':[{'name':'c','restartCount':1,'state':{'waiting':{}}}]");
        for (int renewal = 0; renewal < 3; renewal++) {
            node.tell(new NodeInput.LeaseWritten(0, 200, FakeNodeApi.lease("2")));
        }
        assertThat(node.api.podPatches).hasSize(writes);
    }

    @Test
    void aPodInAPauseIsRestartedWhenThisProcessBegins() {
        node.see("'annotations':{'myriad.io/exit-code':'1'}", CONTAINERS, "'phase':'Running','podIP':'10.128.0.9',"
                + "'startTime':'2025-12-31T00:00:00Z','containerStatuses':[{'name':'c','restartCount':4,"
                + "'state':{'waiting':{}},'lastState':{'terminated':{'exitCode':1}}}]");
        assertThat(phase()).isEqualTo("Running");
        assertThat(restarts()).isEqualTo(5);
        assertThat(node.status().path("podIP").asString()).isEqualTo("10.128.0.9");
        assertThat(node.status().path("startTime").asString()).isEqualTo("2025-12-31T00:00:00Z");
    }

    @Test
    void aPodDeletedInAPauseGoesAtOnce() {
        node.see("'annotations':{'myriad.io/exit-code':'1'}", CONTAINERS, "");
        node.pass(5_000);
        node.see("'deletionTimestamp':'2026-01-01T00:00:00Z','deletionGracePeriodSeconds':30", CONTAINERS,
                "'phase':'Running'");
        assertThat(phase()).isEqualTo("Failed");
        node.tell(new NodeInput.PodWritten(0, "uid-web", 200));
        assertThat(node.api.take()).containsExactly("pod web Failed", "delete web");
    }

    // ---- faults on request

    @Test
    void anImageCannotBePulledOnRequest() {
        node.see("'annotations':{'myriad.io/fail':'image-pull'}", CONTAINERS, "");
        node.pass(200);
        assertThat(phase()).isEqualTo("Pending");
        assertThat(waiting()).isEqualTo("ErrImagePull");
        assertThat(node.events()).hasSize(3).first().isEqualTo("web/c Pulling: Pulling image \"app\"");
        node.pass(1_000);
        assertThat(waiting()).isEqualTo("ImagePullBackOff");
        assertThat(node.events()).containsExactly("web/c BackOff: Back-off pulling image \"app\"",
                "web/c Failed: Error: ImagePullBackOff");
        node.pass(10_100);
        assertThat(waiting()).isEqualTo("ErrImagePull");
        node.see("", CONTAINERS, "'phase':'Pending'"); // the annotation is taken away
        assertThat(phase()).isEqualTo("Running");
    }

    @Test
    void aPodNeverGetsReadyOnRequest() {
        node.see("'annotations':{'myriad.io/fail':'readiness'}", CONTAINERS, "");
        node.pass(200);
        assertThat(phase()).isEqualTo("Running");
        assertThat(node.container().path("ready").asBoolean()).isFalse();
        assertThat(node.condition("Ready").path("message").asString())
                .isEqualTo("containers with unready status: [c]");
        assertThat(node.events()).last().asString().startsWith("web/c Unhealthy: Readiness probe failed");
        String running = "'phase':'Running','podIP':'10.128.0.2','containerStatuses':[{'name':'c',"
                + "'state':{'running':{'startedAt':'2026-01-01T00:00:00Z'}}}]";
        int writes = node.api.podPatches.size();
        node.see("'annotations':{'myriad.io/fail':'readiness'}", CONTAINERS, running);
        assertThat(node.api.podPatches).hasSize(writes);
        node.see("", CONTAINERS, running);
        assertThat(node.condition("Ready").path("status").asString()).isEqualTo("True");
        assertThat(node.container().path("ready").asBoolean()).isTrue();
    }

    @Test
    void anInitContainerFailsOnRequest() {
        String init = CONTAINERS + ",'initContainers':[{'name':'i','image':'setup'},{'name':'j'}]";
        node.see("'annotations':{'myriad.io/fail':'init'}", init, "");
        node.pass(4_000);
        assertThat(phase()).isEqualTo("Pending");
        assertThat(waiting()).isEqualTo("PodInitializing");
        assertThat(node.status().path("initContainerStatuses").path(0).path("state").path("waiting").path("reason")
                .asString()).isEqualTo("CrashLoopBackOff");
        assertThat(node.status().path("initContainerStatuses").path(1).path("state").path("waiting").path("reason")
                .asString()).isEqualTo("PodInitializing");
        assertThat(node.condition("Initialized").path("status").asString()).isEqualTo("False");
        assertThat(node.events()).last().asString().startsWith("web/i BackOff: ");
    }

    @Test
    void aFailedInitContainerIsTheEndOfAPodThatIsNotRestarted() {
        node.see("'annotations':{'myriad.io/fail':'init'}",
                CONTAINERS + ",'restartPolicy':'Never','initContainers':[{'name':'i'}]", "");
        node.pass(200);
        assertThat(phase()).isEqualTo("Failed");
        assertThat(node.status().path("initContainerStatuses").path(0).path("state").path("terminated")
                .path("exitCode").asInt()).isOne();
    }

    @Test
    void anAnnotationThatMakesNoSenseIsTold() {
        node.see("'annotations':{'myriad.io/fail':'pull','myriad.io/exit-code':'-1','myriad.io/cpu':'much'}",
                CONTAINERS,
                "");
        assertThat(node.events()).containsExactly(
                "web InvalidAnnotation: Ignoring annotation myriad.io/cpu: \"much\" is not a quantity",
                "web InvalidAnnotation: Ignoring annotation myriad.io/exit-code: \"-1\" is not a number from 0 to 255",
                "web InvalidAnnotation: Ignoring annotation myriad.io/fail: \"pull\" is none of image-pull, init,"
                        + " init-hang, startup, readiness, liveness, oom, eviction");
        node.pass(200);
        assertThat(phase()).isEqualTo("Running");
    }
}
