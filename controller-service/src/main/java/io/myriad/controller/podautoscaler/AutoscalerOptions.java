package io.myriad.controller.podautoscaler;

import java.time.Duration;

/**
 * How autoscalers weigh metrics.
 *
 * @param syncPeriodMillis how often each autoscaler looks at its metrics
 * @param downscaleStabilization for how long the highest recommendation holds, unless the autoscaler says otherwise
 * @param tolerance how far usage may be from its target without consequence, as a share of the target
 * @param cpuInitialization after a pod's start, processor usage counts only while the pod is ready
 * @param initialReadinessDelay how late after its start a pod may become ready for the first time
 */
public record AutoscalerOptions(long syncPeriodMillis, Duration downscaleStabilization, double tolerance,
        Duration cpuInitialization, Duration initialReadinessDelay) {}
