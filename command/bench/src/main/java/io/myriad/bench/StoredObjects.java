package io.myriad.bench;

import java.time.Instant;

import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;

/** Builds the objects that a load creates. */
public final class StoredObjects {
    /** A realistic pod spec. With server-side defaults, the pod has 2.6 kB. */
    private static final String POD_SPEC = """
            {"volumes":[{"name":"config","configMap":{"name":"web"}}],
            "containers":[{"name":"web","image":"registry.example/shop/web:1.27.3","args":["--listen=:8080","--log-format=json"],
            "ports":[{"name":"http","containerPort":8080},{"name":"metrics","containerPort":9090}],
            "env":[{"name":"POD_NAME","valueFrom":{"fieldRef":{"fieldPath":"metadata.name"}}},
            {"name":"POD_IP","valueFrom":{"fieldRef":{"fieldPath":"status.podIP"}}},
            {"name":"CACHE_URL","value":"redis://cache.shop.svc:6379/0"}],
            "resources":{"requests":{"cpu":"100m","memory":"64Mi"},"limits":{"memory":"256Mi"}},
            "readinessProbe":{"httpGet":{"path":"/ready","port":"http"},"periodSeconds":5},
            "volumeMounts":[{"name":"config","mountPath":"/etc/web","readOnly":true}]}]}
            """;

    private final String workspace;
    private final ObjectNode podSpec = (ObjectNode) JsonMapper.shared().readTree(POD_SPEC);

    public StoredObjects(String workspace) {
        this.workspace = workspace;
    }

    /** Builds an object that has only a name and the label of the workspace. */
    public ObjectNode object(String apiVersion, String kind, String name) {
        ObjectNode object = JsonNodes.FACTORY.objectNode().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("name", name).putObject("labels").put(Workspace.LABEL, workspace);
        return object;
    }

    ObjectNode namespace() {
        return object("v1", "Namespace", workspace);
    }

    ObjectNode serviceAccount() {
        return object("v1", "ServiceAccount", "default");
    }

    public String nodeName(int number) {
        return workspace + "-" + number;
    }

    /** Builds a node without a kubelet. Its taint keeps other pods off it. */
    public ObjectNode node(int number) {
        ObjectNode node = object("v1", "Node", nodeName(number));
        node.putObject("spec").putArray("taints").addObject().put("key", Workspace.LABEL).put("effect", "NoSchedule");
        return node;
    }

    public static String podName(int number) {
        return "web-" + number;
    }

    /** Builds a merge patch that annotates an object with a time. */
    public static ObjectNode stamp(long nanos) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("metadata").putObject("annotations").put(Workspace.LABEL, Long.toString(nanos));
        return patch;
    }

    /**
     * Builds a pod that is already bound to a node. {@code apps} and {@code nodes} are the total counts to spread over.
     */
    ObjectNode pod(int number, int apps, int nodes, int padding) {
        ObjectNode pod = padded(object("v1", "Pod", podName(number)), padding);
        pod.withObject("metadata").withObject("labels").put("app", "web-" + number % apps);
        ObjectNode spec = podSpec.deepCopy();
        if (nodes > 0) {
            spec.put("nodeName", nodeName(number % nodes));
        }
        pod.set("spec", spec);
        return pod;
    }

    /** Builds a small pod to be scheduled onto the cluster's own nodes. */
    public ObjectNode job(int number) {
        ObjectNode pod = object("v1", "Pod", "job-" + number);
        pod.putObject("spec").put("terminationGracePeriodSeconds", 1).putArray("containers").addObject()
                .put("name", "job").put("image", "registry.k8s.io/pause:3.10");
        return pod;
    }

    public static String deploymentName(int number) {
        return "web-" + number;
    }

    /** Builds a Deployment as kubectl would, with realistic resource requests. */
    public ObjectNode deployment(int number, int replicas) {
        String name = deploymentName(number);
        ObjectNode deployment = object("apps/v1", "Deployment", name);
        ObjectNode spec = deployment.putObject("spec").put("replicas", replicas);
        spec.putObject("selector").putObject("matchLabels").put("app", name);
        ObjectNode template = spec.putObject("template");
        template.putObject("metadata").putObject("labels").put("app", name);
        template.putObject("spec").putArray("containers").addObject().put("name", "nginx").put("image", "nginx")
                .putObject("resources").putObject("requests").put("cpu", "100m").put("memory", "64Mi");
        return deployment;
    }

    /** Builds a merge patch that replaces a Deployment's pods, as {@code kubectl rollout restart} does. */
    public static ObjectNode rollingUpdate() {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("spec").putObject("template").putObject("metadata").putObject("annotations")
                .put(Workspace.LABEL, "updated");
        return patch;
    }

    public ObjectNode configMap(int number, int padding) {
        ObjectNode map = padded(object("v1", "ConfigMap", "config-" + number), padding);
        map.putObject("data").put("log.level", "info");
        return map;
    }

    private static ObjectNode padded(ObjectNode object, int padding) {
        if (padding > 0) {
            object.withObject("metadata").putObject("annotations").put("padding", "x".repeat(padding));
        }
        return object;
    }

    /** Builds a ConfigMap that is annotated with the scheduled time of its update. */
    public ObjectNode stamped(int number, long dueNanos) {
        ObjectNode map = object("v1", "ConfigMap", "watched-" + number);
        map.withObject("metadata").putObject("annotations").put(Workspace.LABEL, Long.toString(dueNanos));
        return map;
    }

    ObjectNode event(int number) {
        ObjectNode event = object("v1", "Event", "pulled-" + number).put("type", "Normal").put("reason", "Pulled")
                .put("count", 1)
                .put("message", "Successfully pulled image \"registry.example/shop/web:1.27.3\" in 1.2s");
        event.putObject("involvedObject").put("apiVersion", "v1").put("kind", "Pod").put("namespace", workspace)
                .put("name", "web-" + number);
        event.putObject("source").put("component", "kubelet");
        return event;
    }

    public ObjectNode lease(int number) {
        ObjectNode lease = object("coordination.k8s.io/v1", "Lease", "node-" + number);
        lease.putObject("spec").put("holderIdentity", "node-" + number).put("leaseDurationSeconds", 40)
                .put("renewTime", Timestamps.formatMicro(Instant.now()));
        return lease;
    }
}
