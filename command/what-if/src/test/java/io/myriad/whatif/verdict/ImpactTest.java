package io.myriad.whatif.verdict;

import java.util.Map;

import org.junit.jupiter.api.Test;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.Workload;
import io.myriad.whatif.Fixture;

import static org.assertj.core.api.Assertions.assertThat;

final class ImpactTest {
    private static ClusterSnapshot web(String... nodes) {
        return new Fixture().nodes("a1").deployment("web", 1, "", nodes).source().snapshot();
    }

    @Test
    void scalingDownIsNoLoss() {
        ClusterSnapshot before = web("a1", "a1");

        assertThat(new Impact(before, web("a1")).losses()).isEmpty();
        assertThat(new Impact(before, new ClusterSnapshot(before.pods(), Map.of(), before.controllers())).losses())
                .containsExactly(new Impact.Loss(new Workload("Deployment", "shop", "web"), 2, 0, 2, true));
    }

    @Test
    void gpusAreStrandedWhereNoPodThatNeedsThemFits() {
        ClusterSnapshot cluster = new Fixture().nodes("a1", "a2", "a3")
                .edit("Node", "a", "{status: {capacity: {cpu: 8, nvidia.com/gpu: 4}}}").deployment("cpu", 7, "", "a1")
                .deployment("gpu", 2, "", "a2")
                .edit("Pod", "gpu",
                        "{spec: {containers: [{name: app, resources: {requests: {cpu: 2, nvidia.com/gpu: 3}}}]}}")
                .source().snapshot();

        Allocation.Totals totals = Allocation.compare(cluster, cluster).getFirst().after();
        assertThat(totals.gpus()).isEqualTo(new Allocation.Share(3, 12));
        assertThat(totals.strandedGpus()).as("four without CPUs, and one that is too few").isEqualTo(5);
    }
}
