package io.myriad.scheduler.core;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.version.Feature;
import io.myriad.scheduler.RealScheduler;

/** A small cluster, and pods for it, that use everything scheduling depends on. The same seed makes the same. */
final class RandomCluster {
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String RACK = "example.com/rack";
    private static final String[] KEYS = {"kubernetes.io/hostname", ZONE, RACK};
    private static final String[] NAMESPACES = {"default", "default", "default", "other"};
    private static final int CLAIMS = 12;

    private final Random random;
    private final Map<String, List<ObjectNode>> objects = new TreeMap<>();
    private final Set<String> exclusiveClaims = new HashSet<>();
    private final Set<String> usedClaims = new HashSet<>();
    private final Set<String> takenPorts = new HashSet<>();
    private final int nodes;
    private int started;

    RandomCluster(long seed) {
        this.random = new Random(seed);
        this.nodes = 3 + random.nextInt(12);
        namespace("default", "a");
        namespace("other", "b");
        for (int i = 0; i < nodes; i++) {
            node("node-" + i);
        }
        for (int i = 0; i < 3; i++) {
            workloads(i);
        }
        storage();
        int pods = nodes * (1 + random.nextInt(8));
        for (int i = 0; i < pods; i++) {
            runningPod("running-" + i, "node-" + random.nextInt(nodes));
        }
    }

    /** All objects by the path of their list. */
    Map<String, List<ObjectNode>> objects() {
        return objects;
    }

    /** A pod without a node. */
    ObjectNode pendingPod(String name) {
        ObjectNode pod = pod(name, 3);
        spec(pod).put("priority", new int[]{0, 50, 1000}[random.nextInt(3)]);
        if (chance(20)) {
            spec(pod).put("preemptionPolicy", "Never");
        }
        if (chance(15)) {
            pod.withObject("/status").put("nominatedNodeName", "node-" + random.nextInt(nodes));
        }
        return pod;
    }

    // ---- nodes

    private void node(String name) {
        ObjectNode node = add("/api/v1/nodes", "v1", "Node", "", name);
        ObjectNode labels = node.withObject("/metadata/labels").put("kubernetes.io/hostname", name);
        if (!chance(8)) {
            labels.put(ZONE, "zone-" + random.nextInt(3));
        }
        if (!chance(4)) {
            labels.put(RACK, "rack-" + random.nextInt(5));
        }
        labels.put("size", Integer.toString(random.nextInt(5)));
        if (chance(12)) {
            node.withObject("/spec").put("unschedulable", true);
        }
        for (int i = random.nextInt(8) - 5; i > 0; i--) {
            node.withObject("/spec").withArray("taints").addObject().put("key", "key-" + random.nextInt(2))
                    .put("value", "value-" + random.nextInt(2))
                    .put("effect", List.of("NoSchedule", "PreferNoSchedule", "NoExecute").get(random.nextInt(3)));
        }
        ObjectNode status = node.withObject("/status");
        ObjectNode allocatable = status.putObject("allocatable").put("cpu", 500 + 250 * random.nextInt(20) + "m")
                .put("memory", 1 + random.nextInt(12) + "Gi").put("pods", Integer.toString(6 + random.nextInt(20)))
                .put("ephemeral-storage", "20Gi");
        if (chance(3)) {
            allocatable.put("example.com/gpu", Integer.toString(random.nextInt(5)));
        }
        if (chance(4)) {
            allocatable.put("hugepages-2Mi", "64Mi");
        }
        for (int i = 0; i < 3; i++) {
            if (chance(3)) {
                status.withArray("images").addObject().put("sizeBytes", (300L * i + 90) << 20).putArray("names")
                        .add("image-" + i + ":latest").add("image-" + i + "@sha256:0" + i);
            }
        }
        ArrayNode features = status.putArray("declaredFeatures");
        if (!chance(4)) {
            features.add("RestartAllContainersOnContainerExits");
        }
        if (chance(2)) {
            features.add("UserNamespacesHostNetworkSupport");
        }
    }

    // ---- what pods refer to

    private void namespace(String name, String team) {
        add("/api/v1/namespaces", "v1", "Namespace", "", name).withObject("/metadata/labels").put("team", team);
    }

    private void workloads(int number) {
        if (chance(3)) {
            add("/api/v1/services", "v1", "Service", "default", "service-" + number).withObject("/spec/selector")
                    .put("app", "app-" + number);
        }
        add("/apis/apps/v1/replicasets", "apps/v1", "ReplicaSet", "default", "app-" + number)
                .withObject("/spec/selector/matchLabels").put("app", "app-" + number);
        if (chance(2)) {
            ObjectNode budget = add("/apis/policy/v1/poddisruptionbudgets", "policy/v1", "PodDisruptionBudget",
                    "default", "budget-" + number);
            budget.withObject("/spec/selector/matchLabels").put("app", "app-" + number);
            budget.withObject("/status").put("disruptionsAllowed", random.nextInt(3));
        }
    }

    private void storage() {
        storageClass("immediate", "Immediate", "csi.example.com");
        storageClass("delayed", "WaitForFirstConsumer", "csi.example.com");
        storageClass("local", "WaitForFirstConsumer", "kubernetes.io/no-provisioner");
        ObjectNode zonal = storageClass("zonal", "WaitForFirstConsumer", "csi.example.com");
        zonal.withArray("allowedTopologies").addObject().putArray("matchLabelExpressions").addObject().put("key", ZONE)
                .putArray("values").add("zone-0").add("zone-1");
        storageClass("measured", "WaitForFirstConsumer", "measured.example.com");
        add("/apis/storage.k8s.io/v1/csidrivers", "storage.k8s.io/v1", "CSIDriver", "", "measured.example.com")
                .withObject("/spec").put("storageCapacity", true);
        for (int i = 0; i < 3; i++) {
            ObjectNode capacity = add("/apis/storage.k8s.io/v1/csistoragecapacities", "storage.k8s.io/v1",
                    "CSIStorageCapacity", "default", "capacity-" + i).put("storageClassName", "measured")
                    .put("capacity", 1 + random.nextInt(8) + "Gi");
            capacity.withObject("/nodeTopology/matchLabels").put(ZONE, "zone-" + i);
        }
        for (int i = 0; i < 5; i++) {
            ObjectNode free = volume("free-" + i, "local");
            free.withObject("/status").put("phase", "Available");
            volumeNodes(free, KEYS[random.nextInt(2)]);
        }
        for (int i = 0; i < CLAIMS; i++) {
            claim("claim-" + i);
        }
        if (chance(3)) {
            add("/apis/storage.k8s.io/v1/csidrivers", "storage.k8s.io/v1", "CSIDriver", "", "csi.example.com")
                    .withObject("/spec").put("preventPodSchedulingIfMissing",
                            RealScheduler.FEATURES.isEnabled(Feature.VOLUME_LIMIT_SCALING));
        }
        for (int i = random.nextInt(4); i > 0; i--) {
            ObjectNode spec = add("/apis/storage.k8s.io/v1/volumeattachments", "storage.k8s.io/v1", "VolumeAttachment",
                    "", "attachment-" + i).withObject("/spec").put("attacher", "csi.example.com")
                    .put("nodeName", "node-" + random.nextInt(nodes));
            spec.putObject("source").put("persistentVolumeName", "volume-of-claim-" + random.nextInt(CLAIMS));
        }
        for (int i = 0; i < nodes; i++) {
            if (chance(2)) {
                ObjectNode driver = add("/apis/storage.k8s.io/v1/csinodes", "storage.k8s.io/v1", "CSINode", "",
                        "node-" + i).withObject("/spec").withArray("drivers").addObject().put("name", "csi.example.com")
                        .put("nodeID", "node-" + i);
                driver.putObject("allocatable").put("count", 1 + random.nextInt(3));
            }
        }
    }

    private ObjectNode storageClass(String name, String mode, String provisioner) {
        return add("/apis/storage.k8s.io/v1/storageclasses", "storage.k8s.io/v1", "StorageClass", "", name)
                .put("provisioner", provisioner).put("volumeBindingMode", mode).put("reclaimPolicy", "Delete");
    }

    private ObjectNode volume(String name, String className) {
        ObjectNode volume = add("/api/v1/persistentvolumes", "v1", "PersistentVolume", "", name);
        ObjectNode spec = volume.withObject("/spec").put("storageClassName", className).put("volumeMode",
                "Filesystem");
        spec.putObject("capacity").put("storage", 1 + random.nextInt(5) + "Gi");
        spec.putArray("accessModes").add("ReadWriteOnce");
        spec.putObject("csi").put("driver", "csi.example.com").put("volumeHandle", name);
        return volume;
    }

    private void volumeNodes(ObjectNode volume, String key) {
        String value = key.equals(ZONE) ? "zone-" + random.nextInt(3) : "node-" + random.nextInt(nodes);
        volume.withObject("/spec/nodeAffinity/required").putArray("nodeSelectorTerms").addObject()
                .putArray("matchExpressions").addObject().put("key", key).put("operator", "In").putArray("values")
                .add(value);
    }

    private void claim(String name) {
        ObjectNode claim = add("/api/v1/persistentvolumeclaims", "v1", "PersistentVolumeClaim", "default", name);
        ObjectNode spec = claim.withObject("/spec").put("volumeMode", "Filesystem");
        boolean exclusive = chance(6);
        if (exclusive) {
            exclusiveClaims.add(name);
        }
        spec.putArray("accessModes").add(exclusive ? "ReadWriteOncePod" : "ReadWriteOnce");
        spec.withObject("/resources/requests").put("storage", 1 + random.nextInt(4) + "Gi");
        if (random.nextBoolean()) {
            spec.put("storageClassName", List.of("delayed", "local", "zonal", "measured", "immediate")
                    .get(random.nextInt(5)));
            claim.withObject("/status").put("phase", "Pending");
            return;
        }
        ObjectNode volume = volume("volume-of-" + name, "immediate");
        ObjectNode owner = volume.withObject("/spec/claimRef").put("kind", "PersistentVolumeClaim")
                .put("namespace", "default").put("name", name);
        owner.put("uid", claim.at("/metadata/uid").asString());
        volume.withObject("/status").put("phase", "Bound");
        switch (random.nextInt(4)) {
            case 0 -> volumeNodes(volume, ZONE);
            case 1 -> volume.withObject("/metadata/labels").put(ZONE, chance(2) ? "zone-0__zone-1" : "zone-2");
            default -> {
            }
        }
        claim.withObject("/metadata/annotations").put("pv.kubernetes.io/bind-completed", "yes");
        spec.put("storageClassName", "immediate").put("volumeName", "volume-of-" + name);
        claim.withObject("/status").put("phase", "Bound");
    }

    // ---- pods

    private void runningPod(String name, String node) {
        ObjectNode pod = pod(name, 9);
        spec(pod).put("nodeName", node).put("priority", new int[]{0, 0, 10, 100}[random.nextInt(4)]);
        // A port is taken once, as no scheduler would have it otherwise.
        pod.at("/spec/containers").forEach(container -> {
            if (container.has("ports") && !takenPorts.add(node + container.at("/ports/0/hostPort"))) {
                ((ObjectNode) container).remove("ports");
            }
        });
        // Of equally important pods any may go, so that no two start at the same time.
        Instant start = Instant.parse("2026-01-01T00:00:00Z").plusSeconds(random.nextInt(1000) * 1000L + started++);
        pod.withObject("/status").put("phase", "Running").put("startTime", start.toString());
        if (chance(15)) {
            ((ObjectNode) pod.path("metadata")).put("deletionTimestamp", "2026-01-02T00:00:00Z");
        }
        objects.computeIfAbsent("/api/v1/pods", path -> new ArrayList<>()).add(pod);
    }

    /** @param plain the larger, the fewer pods ask for something special */
    private ObjectNode pod(String name, int plain) {
        String namespace = NAMESPACES[random.nextInt(NAMESPACES.length)];
        ObjectNode pod = object("v1", "Pod", namespace, name);
        String app = "app-" + random.nextInt(3);
        if (!chance(12)) {
            pod.withObject("/metadata/labels").put("app", app).put("tier", "tier-" + random.nextInt(2));
        }
        if (chance(2)) {
            pod.withObject("/metadata").putArray("ownerReferences").addObject().put("apiVersion", "apps/v1")
                    .put("kind", "ReplicaSet").put("name", app).put("uid", "uid-" + app).put("controller", true);
        }
        ObjectNode spec = spec(pod).put("schedulerName", "default-scheduler").put("restartPolicy", "Always");
        containers(spec, plain);
        tolerations(spec);
        nodeRequirements(spec, plain);
        if (chance(plain)) {
            podAffinities(spec);
        }
        if (chance(plain)) {
            spread(spec);
        }
        if (namespace.equals("default") && chance(plain)) {
            for (int i = random.nextInt(2); i >= 0; i--) {
                String claim = "claim-" + random.nextInt(chance(15) ? CLAIMS + 1 : CLAIMS);
                if (!name.startsWith("running") || !exclusiveClaims.contains(claim) || usedClaims.add(claim)) {
                    spec.withArray("volumes").addObject().put("name", "volume-" + i)
                            .putObject("persistentVolumeClaim").put("claimName", claim);
                }
            }
        }
        return pod;
    }

    private void containers(ObjectNode spec, int plain) {
        for (int i = random.nextInt(2); i >= 0; i--) {
            ObjectNode container = spec.withArray("containers").addObject().put("name", "container-" + i).put("image",
                    "image-" + random.nextInt(4));
            requests(container);
            if (chance(plain * 3)) {
                ObjectNode port = container.putArray("ports").addObject().put("containerPort", 80)
                        .put("hostPort", 8000 + random.nextInt(2)).put("protocol", chance(4) ? "UDP" : "TCP");
                if (chance(3)) {
                    port.put("hostIP", "10.0.0." + random.nextInt(2));
                }
            }
            if (chance(plain * 5)) {
                ObjectNode rule = container.put("restartPolicy", "Never").putArray("restartPolicyRules").addObject()
                        .put("action", "RestartAllContainers");
                rule.putObject("exitCodes").put("operator", "In").putArray("values").add(42);
            }
        }
        for (int i = random.nextInt(6) - 3; i > 0; i--) {
            ObjectNode container = spec.withArray("initContainers").addObject().put("name", "init-" + i).put("image",
                    "image-0");
            requests(container);
            if (chance(2)) {
                container.put("restartPolicy", "Always");
            }
        }
        if (chance(15)) {
            spec.withObject("/resources/requests").put("cpu", "900m").put("memory", "900Mi");
        }
        if (chance(25)) {
            spec.put("hostNetwork", true).put("hostUsers", chance(2));
        }
        if (chance(plain * 2)) {
            disk(spec.withArray("volumes").addObject().put("name", "disk"));
        }
        if (chance(15)) {
            spec.putObject("overhead").put("cpu", "50m").put("memory", "30Mi");
        }
    }

    private void disk(ObjectNode volume) {
        boolean readOnly = random.nextBoolean();
        String disk = "disk-" + random.nextInt(2);
        switch (random.nextInt(3)) {
            case 0 -> volume.putObject("iscsi").put("targetPortal", "10.0.0.1").put("iqn", disk).put("lun", 0)
                    .put("readOnly", readOnly);
            case 1 -> volume.putObject("awsElasticBlockStore").put("volumeID", disk).put("readOnly", readOnly);
            default -> volume.putObject("rbd").put("image", disk).put("pool", "rbd").put("readOnly", readOnly)
                    .putArray("monitors").add("monitor-" + random.nextInt(2)).add("monitor-2");
        }
    }

    private void requests(ObjectNode container) {
        if (chance(5)) {
            return;
        }
        ObjectNode requests = container.withObject("/resources/requests");
        if (!chance(6)) {
            requests.put("cpu", 50 * random.nextInt(20) + "m");
        }
        if (!chance(6)) {
            requests.put("memory", 100 * random.nextInt(20) + "Mi");
        }
        if (chance(10)) {
            requests.put("example.com/gpu", Integer.toString(random.nextInt(3)));
        }
        if (chance(15)) {
            requests.put("ephemeral-storage", 4 * random.nextInt(4) + "Gi");
        }
        if (chance(25)) {
            requests.put("hugepages-2Mi", "32Mi");
        }
    }

    private void tolerations(ObjectNode spec) {
        for (int i = random.nextInt(4) - 1; i > 0; i--) {
            ObjectNode toleration = spec.withArray("tolerations").addObject();
            if (!chance(5)) {
                toleration.put("key", chance(6) ? "node.kubernetes.io/unschedulable" : "key-" + random.nextInt(2));
            }
            if (chance(2) || !toleration.has("key")) {
                toleration.put("operator", "Exists");
            } else {
                toleration.put("operator", "Equal").put("value", "value-" + random.nextInt(2));
            }
            if (chance(3)) {
                toleration.put("effect", List.of("NoSchedule", "PreferNoSchedule", "NoExecute").get(random.nextInt(3)));
            }
        }
    }

    private void nodeRequirements(ObjectNode spec, int plain) {
        if (chance(plain * 3)) {
            spec.putObject("nodeSelector").put(ZONE, "zone-" + random.nextInt(3));
        }
        if (chance(plain * 2)) {
            ArrayNode terms = spec.withObject("/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution")
                    .putArray("nodeSelectorTerms");
            for (int i = random.nextInt(2); i >= 0; i--) {
                nodeTerm(terms.addObject());
            }
        }
        if (chance(plain)) {
            ArrayNode terms = spec.withObject("/affinity/nodeAffinity")
                    .putArray("preferredDuringSchedulingIgnoredDuringExecution");
            for (int i = random.nextInt(2); i >= 0; i--) {
                nodeTerm(terms.addObject().put("weight", 1 + random.nextInt(100)).putObject("preference"));
            }
        }
    }

    private void nodeTerm(ObjectNode term) {
        if (chance(8)) {
            term.putArray("matchFields").addObject().put("key", "metadata.name").put("operator",
                    chance(4) ? "NotIn" : "In").putArray("values").add("node-" + random.nextInt(nodes));
            return;
        }
        ObjectNode expression = term.putArray("matchExpressions").addObject();
        switch (random.nextInt(5)) {
            case 0 -> expression.put("key", RACK).put("operator", "Exists");
            case 1 -> expression.put("key", RACK).put("operator", "DoesNotExist");
            case 2 -> expression.put("key", "size").put("operator", chance(2) ? "Gt" : "Lt").putArray("values")
                    .add("2");
            case 3 -> expression.put("key", ZONE).put("operator", "NotIn").putArray("values").add("zone-0");
            default -> expression.put("key", ZONE).put("operator", "In").putArray("values").add("zone-1")
                    .add("zone-2");
        }
    }

    private void podAffinities(ObjectNode spec) {
        for (String kind : List.of("podAffinity", "podAntiAffinity")) {
            if (chance(2)) {
                podTerm(spec.withObject("/affinity/" + kind)
                        .withArray("requiredDuringSchedulingIgnoredDuringExecution").addObject());
            }
            for (int i = random.nextInt(3); i > 0; i--) {
                podTerm(spec.withObject("/affinity/" + kind)
                        .withArray("preferredDuringSchedulingIgnoredDuringExecution").addObject()
                        .put("weight", 1 + random.nextInt(100)).putObject("podAffinityTerm"));
            }
        }
    }

    private void podTerm(ObjectNode term) {
        term.put("topologyKey", KEYS[random.nextInt(KEYS.length)]);
        if (!chance(10)) {
            selector(term.putObject("labelSelector"));
        }
        switch (random.nextInt(6)) {
            case 0 -> term.putArray("namespaces").add("other");
            case 1 -> term.putObject("namespaceSelector");
            case 2 -> term.withObject("/namespaceSelector/matchLabels").put("team", "a");
            default -> {
            }
        }
    }

    private void spread(ObjectNode spec) {
        List<String> keys = new ArrayList<>(List.of(KEYS));
        for (int i = random.nextInt(3); i >= 0; i--) {
            ObjectNode constraint = spec.withArray("topologySpreadConstraints").addObject()
                    .put("maxSkew", 1 + random.nextInt(3)).put("topologyKey", keys.remove(random.nextInt(keys.size())))
                    .put("whenUnsatisfiable", chance(2) ? "DoNotSchedule" : "ScheduleAnyway");
            if (!chance(10)) {
                selector(constraint.putObject("labelSelector"));
            }
            if (constraint.path("whenUnsatisfiable").asString().equals("DoNotSchedule") && chance(4)) {
                constraint.put("minDomains", 1 + random.nextInt(4));
            }
            if (chance(3)) {
                constraint.put("nodeAffinityPolicy", chance(2) ? "Ignore" : "Honor").put("nodeTaintsPolicy",
                        chance(2) ? "Ignore" : "Honor");
            }
        }
    }

    private void selector(ObjectNode selector) {
        switch (random.nextInt(6)) {
            case 0 -> {
            }
            case 1 -> selector.putArray("matchExpressions").addObject().put("key", "app").put("operator", "NotIn")
                    .putArray("values").add("app-2");
            case 2 -> selector.putObject("matchLabels").put("tier", "tier-" + random.nextInt(2));
            default -> selector.putObject("matchLabels").put("app", "app-" + random.nextInt(3));
        }
    }

    // ---- objects

    /** True once in so many times. */
    private boolean chance(int times) {
        return random.nextInt(times) == 0;
    }

    private static ObjectNode spec(ObjectNode object) {
        return object.withObject("/spec");
    }

    private ObjectNode add(String list, String version, String kind, String namespace, String name) {
        ObjectNode object = object(version, kind, namespace, name);
        objects.computeIfAbsent(list, path -> new ArrayList<>()).add(object);
        return object;
    }

    private static ObjectNode object(String version, String kind, String namespace, String name) {
        ObjectNode object = JsonMapper.shared().createObjectNode().put("apiVersion", version).put("kind", kind);
        ObjectNode metadata = object.putObject("metadata").put("name", name).put("uid", "uid-" + name)
                .put("resourceVersion", "1000");
        if (!namespace.isEmpty()) {
            metadata.put("namespace", namespace);
        }
        return object;
    }
}
