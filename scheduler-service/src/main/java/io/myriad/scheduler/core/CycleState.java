package io.myriad.scheduler.core;

import io.myriad.scheduler.device.DeviceRequirements;
import io.myriad.scheduler.model.Pod;

/**
 * The state of one scheduling cycle.
 *
 * @param pods the pod's equivalence class, whose results can be reused for other pods
 * @param volumes the pod's volume requirements, which are specific to this pod
 * @param devices the requirements of its ResourceClaims, also specific to this pod
 */
record CycleState(Pod pod, PodClass pods, VolumeRequirements volumes, DeviceRequirements devices) {}
