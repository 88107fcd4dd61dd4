package io.myriad.scheduler.core;

/**
 * Why a node is not feasible for a pod, with kube-scheduler's message. The constants follow the filter order of the
 * default profile.
 */
enum Rejection {
    UNSCHEDULABLE(Plugin.NODE_UNSCHEDULABLE, true, "node(s) were unschedulable"),
    TAINT(Plugin.TAINT_TOLERATION, true, "node(s) had untolerated taint(s)"),
    AFFINITY(Plugin.NODE_AFFINITY, true, "node(s) didn't match Pod's node affinity/selector"),
    ENFORCED_AFFINITY(Plugin.NODE_AFFINITY, true, "node(s) didn't match scheduler-enforced node affinity"),
    PORTS(Plugin.NODE_PORTS, false, "node(s) didn't have free ports for the requested pod ports"),
    /** The messages name the resources; see {@link NodeFilter#missing}. */
    RESOURCES(Plugin.NODE_RESOURCES_FIT, false, ""),
    DISK_CONFLICT(Plugin.VOLUME_RESTRICTIONS, false, "node(s) had no available disk"),
    CLAIM_IN_USE(Plugin.VOLUME_RESTRICTIONS, false, "node(s) unavailable due to PersistentVolumeClaim with "
            + "ReadWriteOncePod access mode already in-use by another pod"),
    /** The message names the driver; see {@link VolumeState#missingDriver}. */
    DRIVER_MISSING(Plugin.NODE_VOLUME_LIMITS, false, ""),
    TOO_MANY_VOLUMES(Plugin.NODE_VOLUME_LIMITS, false, "node(s) exceed max volume count"),
    VOLUME_AFFINITY(Plugin.VOLUME_BINDING, true, "node(s) didn't match PersistentVolume's node affinity"),
    VOLUME_UNAVAILABLE(Plugin.VOLUME_BINDING, true, "node(s) didn't find available persistent volumes to bind"),
    VOLUME_CAPACITY(Plugin.VOLUME_BINDING, true, "node(s) did not have enough free storage"),
    VOLUME_LOST(Plugin.VOLUME_BINDING, true,
            "node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)"),
    VOLUME_ZONE(Plugin.VOLUME_ZONE, true, "node(s) had no available volume zone"),
    SPREAD_LABEL(Plugin.POD_TOPOLOGY_SPREAD, true,
            "node(s) didn't match pod topology spread constraints (missing required label)"),
    SPREAD(Plugin.POD_TOPOLOGY_SPREAD, false, "node(s) didn't match pod topology spread constraints"),
    POD_AFFINITY(Plugin.INTER_POD_AFFINITY, true, "node(s) didn't match pod affinity rules"),
    POD_ANTI_AFFINITY(Plugin.INTER_POD_AFFINITY, false, "node(s) didn't match pod anti-affinity rules"),
    EXISTING_ANTI_AFFINITY(Plugin.INTER_POD_AFFINITY, false,
            "node(s) didn't satisfy existing pods anti-affinity rules"),
    DEVICES_LACKING(Plugin.DYNAMIC_RESOURCES, true, "cannot allocate all claims"),
    DEVICE_POOL_INVALID(Plugin.DYNAMIC_RESOURCES, true, "invalid resource pools were encountered"),
    DEVICES_ELSEWHERE(Plugin.DYNAMIC_RESOURCES, true, "resourceclaim not available on the node"),
    CLAIM_LEFT_OVER(Plugin.DYNAMIC_RESOURCES, true, "cannot schedule extended resource claim"),
    FEATURES(Plugin.NODE_DECLARED_FEATURES, true, "node(s) didn't match Pod's required features");

    final Plugin plugin;
    /** Whether the status is UnschedulableAndUnresolvable: preemption cannot help. */
    final boolean unresolvable;
    final String message;

    Rejection(Plugin plugin, boolean unresolvable, String message) {
        this.plugin = plugin;
        this.unresolvable = unresolvable;
        this.message = message;
    }
}
