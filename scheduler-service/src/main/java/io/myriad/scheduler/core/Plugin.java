package io.myriad.scheduler.core;

/** The filter plugins, with the names that kube-scheduler uses in messages and metrics. */
public enum Plugin {
    NODE_UNSCHEDULABLE("NodeUnschedulable"),
    TAINT_TOLERATION("TaintToleration"),
    NODE_AFFINITY("NodeAffinity"),
    NODE_PORTS("NodePorts"),
    NODE_RESOURCES_FIT("NodeResourcesFit"),
    VOLUME_RESTRICTIONS("VolumeRestrictions"),
    NODE_VOLUME_LIMITS("NodeVolumeLimits"),
    VOLUME_BINDING("VolumeBinding"),
    VOLUME_ZONE("VolumeZone"),
    POD_TOPOLOGY_SPREAD("PodTopologySpread"),
    INTER_POD_AFFINITY("InterPodAffinity"),
    DYNAMIC_RESOURCES("DynamicResources"),
    NODE_DECLARED_FEATURES("NodeDeclaredFeatures"),
    /** Represents all extenders. */
    EXTENDER("Extender");

    private final String label;

    Plugin(String label) {
        this.label = label;
    }

    /** Returns the name used in messages and metrics. */
    public String label() {
        return label;
    }
}
