package io.myriad.whatif.change;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.PodInfo;
import io.myriad.control.informer.ObjectKey;
import io.myriad.whatif.manifest.Review;
import io.myriad.whatif.source.ServiceInfo;

/**
 * What a change did to a copy.
 *
 * @param services the Services afterwards
 * @param blockedPods the pods that a drain could not evict
 * @param upgrade null if there was none
 * @param unfinished why the simulation did not reach its final state; empty if it did
 */
public record Outcome(Plan plan, ClusterSnapshot before, ClusterSnapshot after, Map<ObjectKey, ServiceInfo> services,
        List<Simulator.Applied> applied, Review review, Simulator.Activity activity, List<Availability.Low> lows,
        List<Drain.BlockingBudget> blockingBudgets, List<PodInfo> blockedPods, List<String> evictionErrors,
        Upgrade.@Nullable Result upgrade, CapacitySearch.Result capacity, List<String> warnings, String unfinished) {}
