package io.myriad.hollow.pod;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.hollow.api.FakeNodeApi;
import io.myriad.hollow.api.NodeInput;

import static org.assertj.core.api.Assertions.assertThat;

/** Resizes and limits. */
class PodResizeAndLimitsTest extends PodFixture {
    private static String sized(String cpu, String memory) {
        return containers(app("c", "'resources':{'requests':{'cpu':'" + cpu + "','memory':'" + memory + "'}}",
                "'resizePolicy':[{'resourceName':'memory','restartPolicy':'RestartContainer'}]"));
    }

    private String actual(String resource) {
        return node.container().path("resources").path("requests").path(resource).asString();
    }

    @Test
    void onlyAResourceWithThatPolicyRestartsTheContainer() {
        start(sized("1", "1Gi"));
        update(sized("2", "1Gi"));
        assertThat(after(1_000)).isEqualTo("Running c=Ready");
        update(sized("2", "2Gi"));
        assertThat(condition("PodResizeInProgress")).isEqualTo("True");
        assertThat(actual("memory")).isEqualTo("1Gi");
        assertThat(after(1_000)).isEqualTo("Running c=Ready*1");
        assertThat(actual("memory")).isEqualTo("2Gi");
        assertThat(condition("PodResizeInProgress")).isEmpty();
        assertThat(events("Killing")).containsExactly("web/c Killing: Container c resize requires restart");
        assertThat(events("ResizeCompleted")).hasSize(2);
    }

    @Test
    void aDeferredResizeSurvivesARestartOfTheSimulatorAndFollowsTheNodesSize() {
        start(sized("1", "1Gi"));
        update(sized("60", "1Gi"));
        restartSimulator(1_000);
        assertThat(condition("PodResizePending")).isEqualTo("True Deferred");
        assertThat(actual("cpu")).isEqualTo("1");
        node.stored.withObject("/status/capacity").put("cpu", "128");
        node.stored.withObject("/status/allocatable").put("cpu", "128");
        node.watchNode();
        node.tell(new NodeInput.LeaseWritten(0, 200, FakeNodeApi.lease("2")));
        assertThat(after(100)).isEqualTo("Running c=Ready");
        assertThat(actual("cpu")).isEqualTo("60");
        assertThat(condition("PodResizePending")).isEmpty();
    }

    @Test
    void aResizeOnWindowsIsInfeasible() {
        node.stored.withObject("/status/nodeInfo").put("operatingSystem", "windows");
        node.stored.withObject("/metadata/labels").put("kubernetes.io/os", "windows");
        node.watchNode();
        start(sized("1", "1Gi"));
        update(sized("2", "1Gi"));
        assertThat(condition("PodResizePending")).isEqualTo("True Infeasible");
        assertThat(actual("cpu")).isEqualTo("1");
    }

    @ParameterizedTest
    @CsvSource({"2Gi, Running a=CrashLoopBackOff*1 b=Ready", "128Mi, Running a=Ready b=Ready"})
    void aContainerWhoseShareOfTheUsageExceedsItsLimitIsKilled(String usage, String expected) {
        annotate("memory=" + usage);
        start(containers(app("a", "'resources':{'limits':{'memory':'64Mi'}}"), app("b")));
        assertThat(after(6_000)).isEqualTo(expected);
    }

    @Test
    void aRisingUsageIsKilledWhenItCrossesThePodsLimit() {
        annotate("memory=0Mi..200Mi/2m");
        start(NEVER + "'resources':{'limits':{'memory':'100Mi'}}," + containers(sh("c", "sleep 900")));
        assertThat(after(29_000)).isEqualTo("Running c=Ready");
        assertThat(after(1_000)).isEqualTo("Failed c=OOMKilled(137)");
    }
}
