package io.myriad.dashboard.cluster;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DiagnosisTest {
    private static final String CREATING = "phase: Pending, containerStatuses: [{state: {waiting: {reason: ContainerCreating}}}]";

    private final ClusterFixture cluster = new ClusterFixture();

    /** Returns standing, status and cause of a new pod. */
    private String diagnose(String spec, String status) {
        cluster.pod("", spec, status);
        Diagnosis diagnosis = cluster.overview().diagnosis().apply(cluster.pods().getLast());
        return diagnosis.standing() + " " + diagnosis.pod().status() + " " + diagnosis.cause().text();
    }

    private String container(String spec, String status) {
        return diagnose("nodeName: up, restartPolicy: Always, containers: [{name: app, " + spec + "}]",
                "phase: Running, conditions: [{type: ContainersReady, status: 'False', lastTransitionTime: @200}],"
                        + " containerStatuses: [{name: app, " + status + "}]");
    }

    @Test
    void aCrashLoopHasTheSameReasonInEachOfItsStates() {
        String exit = "{terminated: {reason: OOMKilled, exitCode: 137}}";
        String cause = " OOMKilled: container app exited with code 137";

        assertThat(container("", "state: " + exit)).isEqualTo("FAILING OOMKilled" + cause);
        assertThat(container("", "state: {waiting: {reason: CrashLoopBackOff}}, lastState: " + exit))
                .isEqualTo("FAILING CrashLoopBackOff" + cause + " (CrashLoopBackOff)");
        assertThat(container("", "state: {running: {startedAt: @1}}, lastState: " + exit))
                .isEqualTo("FAILING NotReady" + cause + " and has not been ready since");
    }

    @Test
    void aCrashFromWhichTheContainerHadRecoveredIsNoCause() {
        assertThat(container("", "state: {running: {startedAt: @900}}, lastState: {terminated: {reason: OOMKilled}}"))
                .isEqualTo("FAILING NotReady NotReady: container app is no longer ready");
    }

    @Test
    void aContainerIsStartingForAsLongAsItsProbesAllow() {
        assertThat(container("", "state: {running: {startedAt: @50}}")).startsWith("STARTING");
        assertThat(container("", "state: {running: {startedAt: @100}}")).startsWith("BLOCKED");
        assertThat(container("startupProbe: {periodSeconds: 10, failureThreshold: 30}",
                "state: {running: {startedAt: @100}}")).startsWith("STARTING");
    }

    @Test
    void aProbeExplainsOnlyTheRunInWhichItFailed() {
        String killed = "state: {terminated: {reason: Error, exitCode: 137, startedAt: @20}}";
        cluster.warning("pod-0", "reason: Unhealthy, message: Liveness probe failed, lastTimestamp: @10");
        cluster.warning("pod-1", "reason: Unhealthy, message: Liveness probe failed, lastTimestamp: @25");

        assertThat(container("", killed)).endsWith("code 137; Liveness probe failed");
        assertThat(container("", killed)).endsWith("code 137");
    }

    @Test
    void aFailedMountBlocksAPodUntilItHasASandbox() {
        for (String pod : List.of("pod-0", "pod-1")) {
            cluster.warning(pod, "reason: FailedMount, message: no such Secret, lastTimestamp: @10");
        }

        assertThat(diagnose("nodeName: up", CREATING))
                .isEqualTo("BLOCKED ContainerCreating FailedMount: no such Secret");
        assertThat(diagnose("nodeName: up",
                CREATING + ", conditions: [{type: PodReadyToStartContainers, status: 'True'}]"))
                .startsWith("STARTING");
    }

    @Test
    void aFailingInitContainerIsNamed() {
        assertThat(diagnose("nodeName: up", CREATING
                + ", initContainerStatuses: [{name: migrate, state: {terminated: {reason: Error, exitCode: 2}}}]"))
                .isEqualTo("FAILING Init:Error Error: container migrate exited with code 2");
    }

    @Test
    void theNodeOrAnEvictionPrecedesTheStatesOfContainers() {
        assertThat(diagnose("nodeName: lost", ClusterFixture.OOM)).endsWith("NodeNotReady: node lost is not ready");
        assertThat(diagnose("nodeName: gone", CREATING)).endsWith("NodeNotFound: node gone does not exist");
        assertThat(diagnose("nodeName: lost", "phase: Failed, reason: Evicted, message: low on memory,"
                + " containerStatuses: [{state: {terminated: {reason: Error, exitCode: 137}}}]"))
                .isEqualTo("FAILED Evicted Evicted: low on memory");
    }
}
