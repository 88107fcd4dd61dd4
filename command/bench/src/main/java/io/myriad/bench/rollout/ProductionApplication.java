package io.myriad.bench.rollout;

import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.bench.StoredObjects;
import io.myriad.control.client.Resources;

/**
 * An application as companies run it: a Deployment with a Service, a PodDisruptionBudget, a ConfigMap and a Secret. Its
 * pods have an init container, two containers, 44 variables on average, probes, three volumes, a spread over zones and
 * a preferred anti-affinity. The application's number determines its values and its optional fields.
 */
final class ProductionApplication {
    private static final int FILE_BYTES = 500;
    private static final int CHECKSUMS = 4;
    private static final int CHECKSUM_BYTES = 32;
    private static final int PROXY_PORT = 15_000;
    private static final List<String> COMPONENTS = List.of("frontend", "backend", "gateway", "worker", "cache");
    private static final List<String> VOLUMES = List.of("config", "keys", "scratch");
    private static final List<Map.Entry<String, String>> POD_FIELDS = List.of(Map.entry("POD_NAME", "metadata.name"),
            Map.entry("POD_NAMESPACE", "metadata.namespace"), Map.entry("POD_IP", "status.podIP"),
            Map.entry("NODE_NAME", "spec.nodeName"));

    private final StoredObjects objects;
    private final int number;
    private final String name;

    ProductionApplication(StoredObjects objects, int number) {
        this.objects = objects;
        this.number = number;
        this.name = StoredObjects.deploymentName(number);
    }

    /** Returns the image of a container of the application with this number. */
    static String image(int number, String container) {
        return "registry.example.com/shop/" + StoredObjects.deploymentName(number) + "-" + container + ":"
                + version(number);
    }

    private static String version(int number) {
        return (1 + number % 3) + "." + number % 29 + "." + number % 7;
    }

    /** Returns random hexadecimal digits, two for each byte. */
    static String digits(Random random, int bytes) {
        byte[] value = new byte[bytes];
        random.nextBytes(value);
        return HexFormat.of().formatHex(value);
    }

    /** Returns all objects except the Deployment, whose pods need them. */
    Map<GroupVersionResource, ObjectNode> dependencies() {
        Random random = new Random(~number);
        ObjectNode configMap = objects.object("v1", "ConfigMap", name);
        configMap.putObject("data").put("settings", digits(random, FILE_BYTES / 2));
        ObjectNode secret = objects.object("v1", "Secret", name);
        secret.putObject("stringData").put("key", digits(random, FILE_BYTES / 2));
        ObjectNode service = objects.object("v1", "Service", name);
        service.putObject("spec").putArray("ports").addObject().put("port", 80).put("targetPort", port());
        service.withObject("spec").putObject("selector").put("app", name);
        ObjectNode budget = objects.object("policy/v1", "PodDisruptionBudget", name);
        select(budget.putObject("spec").put("maxUnavailable", "10%").putObject("selector"));

        Map<GroupVersionResource, ObjectNode> dependencies = new LinkedHashMap<>();
        dependencies.put(Resources.CONFIG_MAPS, configMap);
        dependencies.put(Resources.SECRETS, secret);
        dependencies.put(Resources.SERVICES, service);
        dependencies.put(Resources.POD_DISRUPTION_BUDGETS, budget);
        return dependencies;
    }

    ObjectNode deployment(int replicas) {
        ObjectNode deployment = objects.object("apps/v1", "Deployment", name);
        ObjectNode spec = deployment.putObject("spec").put("replicas", replicas);
        select(spec.putObject("selector"));
        ObjectNode template = spec.putObject("template");
        describe(template.putObject("metadata"));
        ObjectNode pod = template.putObject("spec");
        addContainers(pod);
        pod.putObject("securityContext").put("runAsUser", 1000 + number % 50).put("runAsNonRoot", true)
                .putObject("seccompProfile").put("type", "RuntimeDefault");
        ArrayNode volumes = pod.putArray("volumes");
        volumes.addObject().put("name", "config").putObject("configMap").put("name", name);
        volumes.addObject().put("name", "keys").putObject("secret").put("secretName", name);
        volumes.addObject().put("name", "scratch").putObject("emptyDir");
        addPlacement(pod);
        return deployment;
    }

    /** Returns the application as a StatefulSet, each of whose pods has a claim. */
    ObjectNode statefulSet(int replicas) {
        ObjectNode set = deployment(replicas).put("kind", "StatefulSet");
        ObjectNode spec = set.withObject("spec").put("serviceName", name);
        ObjectNode claim = spec.putArray("volumeClaimTemplates").addObject();
        claim.putObject("metadata").put("name", "data");
        claim.putObject("spec").putArray("accessModes").add("ReadWriteOnce");
        claim.withObject("spec").putObject("resources").putObject("requests").put("storage", "1Gi");
        spec.withObject("/template/spec/containers/0").withArray("volumeMounts").addObject().put("name", "data")
                .put("mountPath", "/var/lib/data");
        return set;
    }

    /** Returns a volume that is reserved for the claim of one pod of the {@link #statefulSet}. */
    ObjectNode volume(String namespace, int ordinal) {
        String claim = "data-" + name + "-" + ordinal;
        ObjectNode volume = objects.object("v1", "PersistentVolume", namespace + "-" + claim);
        ObjectNode spec = volume.putObject("spec");
        spec.putArray("accessModes").add("ReadWriteOnce");
        spec.putObject("capacity").put("storage", "1Gi");
        spec.putObject("claimRef").put("namespace", namespace).put("name", claim);
        spec.putObject("hostPath").put("path", "/tmp/" + namespace + "-" + claim);
        return volume;
    }

    /** Returns the application as a DaemonSet. Its pods need no spreading. */
    ObjectNode daemonSet() {
        ObjectNode set = deployment(0).put("kind", "DaemonSet");
        set.withObject("spec").remove("replicas");
        set.withObject("/spec/template/spec").remove(List.of("topologySpreadConstraints", "affinity"));
        return set;
    }

    /** Returns an autoscaler that keeps the Deployment at this size while its pods use half of their requests. */
    ObjectNode autoscaler(int replicas) {
        ObjectNode autoscaler = objects.object("autoscaling/v2", "HorizontalPodAutoscaler", name);
        ObjectNode spec = autoscaler.putObject("spec").put("minReplicas", replicas).put("maxReplicas", 2 * replicas);
        spec.putObject("scaleTargetRef").put("apiVersion", "apps/v1").put("kind", "Deployment").put("name", name);
        spec.putArray("metrics").addObject().put("type", "Resource").putObject("resource").put("name", "cpu")
                .putObject("target").put("type", "Utilization").put("averageUtilization", 70);
        return autoscaler;
    }

    private void describe(ObjectNode metadata) {
        metadata.putObject("labels").put("app", name).put("app.kubernetes.io/name", name)
                .put("app.kubernetes.io/instance", name + "-production")
                .put("app.kubernetes.io/version", version(number))
                .put("app.kubernetes.io/component", COMPONENTS.get(number % COMPONENTS.size()))
                .put("app.kubernetes.io/part-of", "product-" + number / 10);
        ObjectNode annotations = metadata.putObject("annotations");
        Random random = new Random(number);
        for (int i = 0; i < CHECKSUMS; i++) {
            annotations.put("example.com/checksum-" + i, digits(random, CHECKSUM_BYTES));
        }
        if (number % 4 == 1) {
            annotations.put("prometheus.io/scrape", "true");
        }
    }

    private void addContainers(ObjectNode pod) {
        container(pod.putArray("initContainers"), "setup", "SETUP", 2);
        ArrayNode containers = pod.putArray("containers");
        ObjectNode app = container(containers, "app", "APP", 16 + (number + 4) % 9);
        serve(app, port());
        if (number % 5 == 2) {
            app.putObject("startupProbe").put("failureThreshold", 30).putObject("httpGet").put("path", "/started")
                    .put("port", port());
        }
        if (number % 7 == 3) {
            app.withArray("ports").addObject().put("name", "metrics").put("containerPort", 9090);
        }
        ObjectNode proxy = container(containers, "proxy", "PROXY", 8 + (number + 2) % 5);
        serve(proxy, PROXY_PORT);
        if (number % 3 == 1) {
            proxy.putObject("livenessProbe").putObject("tcpSocket").put("port", PROXY_PORT);
        }
    }

    private ObjectNode container(ArrayNode containers, String containerName, String prefix, int settings) {
        ObjectNode container = containers.addObject().put("name", containerName)
                .put("image", image(number, containerName));
        ArrayNode env = container.putArray("env");
        for (int i = 0; i < settings; i++) {
            env.addObject().put("name", prefix + "_SETTING_" + i)
                    .put("value", "https://" + name + "-" + i + ".shop.example.com/api");
        }
        POD_FIELDS.forEach(field -> env.addObject().put("name", field.getKey()).putObject("valueFrom")
                .putObject("fieldRef").put("fieldPath", field.getValue()));
        ObjectNode resources = container.putObject("resources");
        resources.putObject("requests").put("cpu", (80 + 10 * ((number + 2) % 5)) + "m")
                .put("memory", (96 + 32 * ((number + 1) % 3)) + "Mi");
        resources.putObject("limits").put("memory", "512Mi");
        container.putObject("securityContext").put("allowPrivilegeEscalation", false)
                .put("readOnlyRootFilesystem", true).putObject("capabilities").putArray("drop").add("ALL");
        ArrayNode mounts = container.putArray("volumeMounts");
        VOLUMES.forEach(volume -> mounts.addObject().put("name", volume).put("mountPath", "/var/run/" + volume));
        return container;
    }

    private static void serve(ObjectNode container, int port) {
        container.putArray("ports").addObject().put("name", container.path("name").asString())
                .put("containerPort", port);
        for (String probe : List.of("readinessProbe", "livenessProbe")) {
            container.putObject(probe).putObject("httpGet").put("path", "/healthz").put("port", port);
        }
    }

    private void addPlacement(ObjectNode pod) {
        select(pod.putArray("topologySpreadConstraints").addObject().put("maxSkew", 1)
                .put("topologyKey", ProductionNodes.ZONE_LABEL).put("whenUnsatisfiable", "DoNotSchedule")
                .putObject("labelSelector"));
        select(pod.putObject("affinity").putObject("podAntiAffinity")
                .putArray("preferredDuringSchedulingIgnoredDuringExecution").addObject().put("weight", 100)
                .putObject("podAffinityTerm").put("topologyKey", "kubernetes.io/hostname").putObject("labelSelector"));
        if (number % 6 == 5) {
            pod.putArray("tolerations").addObject().put("key", "example.com/spot").put("operator", "Exists");
        }
    }

    private int port() {
        return 8080 + number % 10;
    }

    private void select(ObjectNode selector) {
        selector.putObject("matchLabels").put("app", name);
    }
}
