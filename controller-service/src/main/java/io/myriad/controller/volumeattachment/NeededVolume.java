package io.myriad.controller.volumeattachment;

import java.util.List;

import io.myriad.control.informer.ObjectKey;
import io.myriad.controller.model.Pod;

/**
 * A volume that pods on a node need.
 *
 * @param claim the claim through which they use it
 * @param pods the pods that use it
 */
record NeededVolume(AttachedVolume volume, ObjectKey claim, List<Pod> pods) {}
