package io.myriad.hollow.pod;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Hooks, signals and grace periods. */
class PodTerminationTest extends PodFixture {
    private static String hook(String name, String script) {
        return "'lifecycle':{'" + name + "':{'exec':{" + command(script) + "}}}";
    }

    @Test
    void aProcessWithoutAHandlerIsKilledAfterTheGracePeriod() {
        start(NEVER + containers(sh("a", "sleep 900"), app("b")));
        delete(10);
        assertThat(after(9_900)).isEqualTo("Running a=Ready b=Ready");
        assertThat(after(200)).isEqualTo("Failed a=Error(137) b=Error(143)");
    }

    @Test
    void aHandlerDecidesTimeExitCodeAndMessage() {
        start(containers(sh("c", "trap 'sleep 3; echo bye > /dev/termination-log; exit 0' TERM; sleep 900 & wait")));
        delete(30);
        assertThat(after(2_900)).isEqualTo("Running c=Ready");
        assertThat(after(200)).isEqualTo("Succeeded c=Completed(0)");
        assertThat(node.container().at("/state/terminated/message").asString()).isEqualTo("bye\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"echo why > /dev/termination-log; exit 3|why", "echo log; exit 3|log"})
    void theTerminationMessageComesFromItsFileOrTheLog(String script, String message) {
        start(NEVER + containers(sh("c", script, "'terminationMessagePolicy':'FallbackToLogsOnError'")));
        assertThat(after(1_000)).isEqualTo("Failed c=Error(3)");
        assertThat(node.container().at("/state/terminated/message").asString()).isEqualTo(message + "\n");
    }

    @ParameterizedTest
    @CsvSource({"15, 30, 15, 143", "0, 30, 0, 143", "60, 10, 10, 137"})
    void anAnnotationSetsTheTimeToStop(int annotated, int grace, int seconds, int exitCode) {
        annotate("stop-seconds=" + annotated);
        start(containers(sh("c", "sleep 900")));
        delete(grace);
        if (seconds > 0) {
            assertThat(after(seconds * 1_000L - 100)).isEqualTo("Running c=Ready");
        }
        assertThat(after(200)).isEqualTo("Failed c=Error(" + exitCode + ")");
    }

    @Test
    void aPreStopHookDelaysTheSignal() {
        start(containers(app("c", "'lifecycle':{'preStop':{'sleep':{'seconds':15}}}")));
        delete(30);
        assertThat(after(15_000)).isEqualTo("Running c=Ready");
        assertThat(after(300)).isEqualTo("Failed c=Error(143)");
        assertThat(node.events()).containsExactly("web/c Killing: Stopping container c");
    }

    @Test
    void aPreStopHookThatOutlastsTheGracePeriodLeavesTwoSeconds() {
        start(containers(sh("c", "sleep 900", hook("preStop", "sleep 600"))));
        delete(5);
        assertThat(after(6_900)).isEqualTo("Running c=Ready");
        assertThat(after(200)).isEqualTo("Failed c=Error(137)");
        assertThat(events("FailedPreStopHook")).hasSize(1);
    }

    @Test
    void aPostStartHookHoldsUpItsContainerAndTheNext() {
        start(containers(app("a", hook("postStart", "sleep 5")), app("b")));
        assertThat(after(4_000)).isEqualTo("Pending a=ContainerCreating b=ContainerCreating");
        assertThat(after(1_000)).isEqualTo("Running a=Ready b=Ready");
    }

    @Test
    void aFailingPostStartHookKillsItsContainer() {
        start(NEVER + containers(app("c", hook("postStart", "exit 1"))));
        assertThat(after(300)).isEqualTo("Failed c=Error(143)");
        assertThat(events("FailedPostStartHook")).hasSize(1);
    }

    @Test
    void sidecarsStopLastInReverseOrder() {
        String sidecar = "'restartPolicy':'Always'";
        String slow = "trap 'sleep 3; exit 0' TERM; sleep 900 & wait";
        start(init(sh("s", slow, sidecar), sh("t", slow, sidecar)) + containers(sh("c", slow)));
        delete(30);
        assertThat(after(9_200)).isEqualTo("Succeeded s=Completed(0) t=Completed(0) c=Completed(0)");
        assertThat(node.status().findValuesAsString("finishedAt")).containsExactly("2026-01-01T00:00:09Z",
                "2026-01-01T00:00:06Z", "2026-01-01T00:00:03Z");
    }

    @Test
    void aPodPastItsDeadlineIsUnreadyAtOnceAndFailsWhenItHasStopped() {
        start("'activeDeadlineSeconds':5,'terminationGracePeriodSeconds':5," + containers(sh("c", "sleep 900")));
        assertThat(after(5_000)).isEqualTo("Running c=Ready");
        assertThat(condition("Ready")).isEqualTo("False PodFailed");
        assertThat(after(5_000)).isEqualTo("Failed DeadlineExceeded c=Error(137)");
    }

    /** A Job with {@code podReplacementPolicy: Failed} waits for the phase. */
    @Test
    void aPodThatIsDeletedBeforeItsStartFails() {
        annotate("fail=image-pull");
        start(containers(app("c")));
        delete(30);
        assertThat(summary()).isEqualTo("Failed c=ContainerStatusUnknown(137)");
    }
}
