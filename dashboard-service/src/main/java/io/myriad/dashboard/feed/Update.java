package io.myriad.dashboard.feed;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

import io.myriad.analysis.PendingGroup;
import io.myriad.dashboard.cluster.ClusterWatch;
import io.myriad.dashboard.cluster.Overview;
import io.myriad.dashboard.cluster.PodFlow;
import io.myriad.dashboard.cluster.Rows;
import io.myriad.dashboard.cluster.WorkloadRow;
import io.myriad.dashboard.controlplane.ControlPlane;

/**
 * One server-sent event. A section that has not changed is left out. The first update with a summary completes the
 * sections, and has all cells.
 *
 * @param cells the nodes that are new or have changed
 * @param removed the names of the nodes that are gone
 * @param flow the points since the previous update
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Update(
        Feed.@Nullable Settings settings,
        ClusterWatch.@Nullable Connection connection,
        @Nullable ControlPlane controlPlane,
        Overview.@Nullable Summary summary,
        @Nullable Choices choices,
        Search.@Nullable Matches matches,
        @Nullable Rows<WorkloadRow> workloads,
        @Nullable Rows<PendingGroup> pending,
        List<Cell> cells,
        List<String> removed,
        List<PodFlow.Point> flow) {}
