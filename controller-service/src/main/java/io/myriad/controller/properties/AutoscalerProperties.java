package io.myriad.controller.properties;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.requirePositive;

/** The settings of the HorizontalPodAutoscaler controller. */
@ConfigurationProperties("myriad.controller")
public record AutoscalerProperties(
        Duration horizontalPodAutoscalerSyncPeriod,
        Duration horizontalPodAutoscalerDownscaleStabilization,
        double horizontalPodAutoscalerTolerance,
        Duration horizontalPodAutoscalerCpuInitializationPeriod,
        Duration horizontalPodAutoscalerInitialReadinessDelay) {
    public AutoscalerProperties {
        requirePositive("--horizontal-pod-autoscaler-sync-period", horizontalPodAutoscalerSyncPeriod);
    }
}
