package io.myriad.controller.podautoscaler;

import java.time.Duration;

/**
 * The options of the horizontal pod autoscaler.
 *
 * @param syncPeriodMillis the interval at which each autoscaler is reconciled
 * @param downscaleStabilization the default stabilization window for scaling down
 * @param tolerance the deviation from the target, as a fraction of it, within which no scaling occurs
 * @param cpuInitialization the period after a pod's start in which its CPU samples count only while it is ready
 * @param initialReadinessDelay the period after a pod's start in which readiness changes count as initial readiness
 * @param scalesToZero whether the feature gate HPAScaleToZero is enabled
 */
public record AutoscalerOptions(long syncPeriodMillis, Duration downscaleStabilization, double tolerance,
        Duration cpuInitialization, Duration initialReadinessDelay, boolean scalesToZero) {}
