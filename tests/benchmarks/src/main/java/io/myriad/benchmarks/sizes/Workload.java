package io.myriad.benchmarks.sizes;

import java.util.Locale;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.Resources;

/** The workload kinds that the scale test can create. */
enum Workload {
    DEPLOYMENTS(Resources.DEPLOYMENTS, "Deployment"),
    STATEFULSETS(Resources.STATEFUL_SETS, "StatefulSet"),
    JOBS(Resources.JOBS, "Job"),
    DAEMONSETS(Resources.DAEMON_SETS, "DaemonSet");

    /** Run time of a Job's pods, long enough that none completes during the test. */
    private static final String RUN_SECONDS = "86400";

    final GroupVersionResource resource;
    private final String kind;

    Workload(GroupVersionResource resource, String kind) {
        this.resource = resource;
        this.kind = kind;
    }

    static Workload of(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Builds a workload object as kubectl would, with realistic resource requests.
     *
     * @param pods the number of replicas; DaemonSets have one pod per node instead
     */
    ObjectNode object(String name, int pods) {
        ObjectNode object = JsonNodes.FACTORY.objectNode().put("apiVersion", resource.apiVersion())
                .put("kind", kind);
        object.putObject("metadata").put("name", name);
        ObjectNode spec = object.putObject("spec");
        ObjectNode template = JsonNodes.FACTORY.objectNode();
        ObjectNode metadata = template.putObject("metadata");
        metadata.putObject("labels").put("app", name);
        ObjectNode pod = template.putObject("spec");
        if (this == JOBS) {
            spec.put("completions", pods).put("parallelism", pods);
            metadata.putObject("annotations").put("myriad.io/run-seconds", RUN_SECONDS);
            pod.put("restartPolicy", "Never");
        } else {
            spec.putObject("selector").putObject("matchLabels").put("app", name);
        }
        if (this == DEPLOYMENTS || this == STATEFULSETS) {
            spec.put("replicas", pods);
        }
        if (this == STATEFULSETS) {
            spec.put("serviceName", name).put("podManagementPolicy", "Parallel");
        }
        spec.set("template", template);
        ObjectNode container = pod.putArray("containers").addObject().put("name", "nginx").put("image", "nginx");
        container.putObject("resources").putObject("requests").put("cpu", "100m").put("memory", "64Mi");
        return object;
    }
}
