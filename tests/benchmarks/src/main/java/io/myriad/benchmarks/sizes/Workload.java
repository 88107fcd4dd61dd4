package io.myriad.benchmarks.sizes;

import java.util.Locale;

import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.control.client.Resources;

/** The kinds of objects whose controllers create pods. */
enum Workload {
    DEPLOYMENTS(Resources.DEPLOYMENTS, "Deployment"),
    STATEFULSETS(Resources.STATEFUL_SETS, "StatefulSet"),
    JOBS(Resources.JOBS, "Job"),
    DAEMONSETS(Resources.DAEMON_SETS, "DaemonSet");

    /** Jobs' pods end, but not while this is measured. */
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
     * An object as kubectl makes it, with the requests that real ones have.
     *
     * @param pods how many pods it is to have; DaemonSets have one on each node
     */
    ObjectNode object(String name, int pods) {
        ObjectNode object = JsonNodeFactory.instance.objectNode().put("apiVersion", resource.apiVersion())
                .put("kind", kind);
        object.putObject("metadata").put("name", name);
        ObjectNode spec = object.putObject("spec");
        ObjectNode template = JsonNodeFactory.instance.objectNode();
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
