package io.myriad.dashboard.cluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.dashboard.cluster.WorkloadState.Health;

import static io.myriad.dashboard.cluster.ClusterFixture.OOM;
import static io.myriad.dashboard.cluster.ClusterFixture.ownedBy;
import static org.assertj.core.api.Assertions.assertThat;

class AssessmentTest {
    private static final String ROLLING = "replicas: 4, readyReplicas: 3, updatedReplicas: 1";
    private static final String UNSCHEDULABLE = """
            phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable,
              message: '0/2 nodes are available: 2 Insufficient cpu. preemption: none'}]""";

    private final ClusterFixture cluster = new ClusterFixture();

    private void deployment(String spec, String status) {
        cluster.workload("Deployment", "web", "", spec, status);
        cluster.workload("ReplicaSet", "web", ownedBy("Deployment"), "replicas: 3", "replicas: 3");
    }

    private void assertRow(Health health, String message) {
        assertThat(cluster.overview().workloads()).filteredOn(row -> row.workload().name().equals("web"))
                .singleElement().extracting(WorkloadRow::health, WorkloadRow::message).containsExactly(health, message);
    }

    @Test
    void theCommonestCauseIsFirst() {
        deployment("replicas: 3", "replicas: 3, updatedReplicas: 3");
        cluster.pod(ownedBy("ReplicaSet"), "nodeName: lost", "phase: Running");
        cluster.pod(ownedBy("ReplicaSet"), "nodeName: up", OOM);
        cluster.pod(ownedBy("ReplicaSet"), "nodeName: up", OOM);

        assertRow(Health.DOWN, "OOMKilled (2 pods): container app exited with code 137 (CrashLoopBackOff); "
                + "NodeNotReady: node lost is not ready");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lost | NodeNotReady: node lost is not ready, so the pod stays Terminating
            up   | Terminating: waiting for the pod to be removed
            """)
    void aStatefulSetThatLosesAPodIsNotRollingOut(String node, String message) {
        cluster.workload("StatefulSet", "web", "", "replicas: 3",
                "replicas: 3, readyReplicas: 2, updatedReplicas: 2, currentRevision: a, updateRevision: a");
        cluster.pod(ownedBy("StatefulSet") + ", deletionTimestamp: @1", "nodeName: " + node, "phase: Running");

        assertRow(Health.DEGRADED, message);
    }

    @Test
    void aDeploymentWithoutRoomIsNotRollingOut() {
        deployment("replicas: 3", "replicas: 3, readyReplicas: 2, updatedReplicas: 3,"
                + " conditions: [{type: Progressing, status: 'True', reason: ReplicaSetUpdated}]");
        cluster.pod(ownedBy("ReplicaSet"), "", UNSCHEDULABLE);

        assertRow(Health.DEGRADED, "Unschedulable: 2 Insufficient cpu");
    }

    @Test
    void aRolloutIsDegradedOnceAPodFails() {
        deployment("replicas: 3", ROLLING);
        cluster.pod(ownedBy("ReplicaSet"), "nodeName: up", "phase: Pending");
        assertRow(Health.ROLLING_OUT, "Pending: waiting for its kubelet");

        cluster.pod(ownedBy("ReplicaSet"), "nodeName: up",
                "phase: Pending, containerStatuses: [{state: {waiting: {reason: ErrImagePull, message: not found}}}]");
        assertRow(Health.DEGRADED, "ErrImagePull: not found");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Deployment  | paused: true                                    | The rollout is paused
            StatefulSet | updateStrategy: {rollingUpdate: {partition: 2}} | Pods below the partition 2 are not updated
            StatefulSet | updateStrategy: {type: OnDelete} | The update strategy OnDelete replaces only pods that are deleted
            """)
    void aRolloutThatIsHeldIsPaused(String kind, String spec, String message) {
        cluster.workload(kind, "web", "", "replicas: 3, " + spec, ROLLING);

        assertRow(Health.PAUSED, message);
    }

    @Test
    void podsThatWereReplacedAreNoProblem() {
        deployment("replicas: 3", "replicas: 3, readyReplicas: 3, updatedReplicas: 3");
        cluster.pod(ownedBy("ReplicaSet") + ", deletionTimestamp: @1", "nodeName: lost", "phase: Running");
        cluster.pod(ownedBy("ReplicaSet"), "nodeName: up", "phase: Failed, reason: Evicted");

        assertRow(Health.HEALTHY, "");
    }

    @Test
    void aDaemonSetDoesNotMissThePodOfANodeThatItNoLongerWants() {
        cluster.workload("DaemonSet", "web", "", "", "desiredNumberScheduled: 1, numberReady: 1");
        cluster.pod(ownedBy("DaemonSet"), "nodeName: lost", "phase: Running");

        assertRow(Health.HEALTHY, "");
    }

    @Test
    void anEventExplainsMissingPodsUntilOneIsCreated() {
        cluster.workload("StatefulSet", "web", "", "replicas: 3", "");
        assertRow(Health.DOWN, "PodsMissing: its status counts too few pods, and no cause is reported");

        cluster.warning("web", "reason: FailedCreate, message: exceeded quota, lastTimestamp: @40");
        assertRow(Health.DOWN, "FailedCreate (3 pods): exceeded quota");
        assertThat(cluster.overview().pending().getFirst().cause()).isEqualTo("not created: exceeded quota");

        cluster.pod(ownedBy("StatefulSet"), "nodeName: up", "phase: Pending");
        assertRow(Health.STARTING, "Pending: waiting for its kubelet");
    }

    @Test
    void aFailedJobHasTheCauseOfItsPodsAndItsOwn() {
        cluster.workload("Job", "web", "", "parallelism: 1",
                "conditions: [{type: Failed, status: 'True', reason: BackoffLimitExceeded}]");
        cluster.pod(ownedBy("Job"), "nodeName: up",
                "phase: Failed, containerStatuses: [{name: app, state: {terminated: {reason: Error, exitCode: 3}}}]");

        assertRow(Health.FAILED, "Error: container app exited with code 3; BackoffLimitExceeded");
    }

    @Test
    void aCronJobFollowsItsLatestJob() {
        cluster.workload("CronJob", "web", "", "schedule: '@daily'", "");
        cluster.workload("Job", "first", ownedBy("CronJob") + ", creationTimestamp: @20", "",
                "conditions: [{type: Failed, status: 'True', reason: DeadlineExceeded}]");
        assertRow(Health.FAILED, "DeadlineExceeded");

        cluster.workload("Job", "second", ownedBy("CronJob") + ", creationTimestamp: @10", "",
                "conditions: [{type: Complete, status: 'True'}]");
        assertRow(Health.IDLE, "Schedule @daily");
    }
}
