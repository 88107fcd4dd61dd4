package io.myriad.importer.copy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Adds the objects that the source must have had, so that new pods are admitted and start. Apart from Secrets, an object
 * is added only if another one proves that it existed: a pod that waits for a missing claim keeps waiting.
 */
final class Placeholders {
    static final String VALUE = "placeholder";
    /** Published in every namespace by a controller. */
    static final String ROOT_CA = "kube-root-ca.crt";
    private static final String CONFIG_MAP = "ConfigMap";

    private final CopiedObjects objects;
    private final Notes notes;
    /** The missing ConfigMaps and Secrets, with the keys that pods refer to. */
    private final Map<Key, Set<String>> dataKeys = new LinkedHashMap<>();

    Placeholders(CopiedObjects objects, Notes notes) {
        this.objects = objects;
        this.notes = notes;
    }

    void add() {
        objects.forEachTree(Key.POD, this::forPod);
        for (String kind : List.of(Key.DEPLOYMENT, Key.STATEFUL_SET, Key.DAEMON_SET, Key.JOB, Key.CRON_JOB)) {
            objects.forEachTree(kind, (key, workload) -> {
                JsonNode owner = kind.equals(Key.CRON_JOB) ? workload.path("spec").path("jobTemplate") : workload;
                collect(SecretValues.KIND, key.namespace(), owner.path("spec").path("template").path("spec"));
            });
        }
        dataKeys.forEach((key, names) -> require(key, object -> names.forEach(name -> object.withObjectProperty("data")
                .put(name, key.kind().equals(CONFIG_MAP) ? VALUE : SecretValues.placeholder(name)))));
        objects.forEachTree(Key.CLAIM, (key, claim) -> forClaim(claim));
        objects.forEach((key, value) -> require(new Key("Namespace", "", key.namespace()), Adaptations::activate));
        ObjectNode driver = objects.placeholder(new Key("CSIDriver.storage.k8s.io", "", Adaptations.PROVISIONER));
        driver.putObject("spec").put("attachRequired", false);
        objects.put(driver);
    }

    private void require(Key key, Consumer<ObjectNode> content) {
        if (!objects.has(key) && key.isValid()) {
            ObjectNode object = objects.placeholder(key);
            content.accept(object);
            objects.put(object);
            notes.changed("placeholders for the kind " + key.shortKind()
                    + (key.kind().equals(Key.VOLUME) ? ", which are not tied to a zone" : ""), key);
        }
    }

    private void forPod(Key key, ObjectNode pod) {
        JsonNode spec = pod.path("spec");
        require(new Key("ServiceAccount", key.namespace(), spec.path("serviceAccountName").asString("")),
                account -> {});
        String priorityClass = spec.path("priorityClassName").asString("");
        if (!priorityClass.startsWith("system-")) {
            require(new Key("PriorityClass.scheduling.k8s.io", "", priorityClass),
                    object -> object.put("value", spec.path("priority").asInt(0)).put("preemptionPolicy",
                            spec.path("preemptionPolicy").asString("PreemptLowerPriority")));
        }
        require(new Key("RuntimeClass.node.k8s.io", "", spec.path("runtimeClassName").asString("")), object -> {
            object.put("handler", VALUE);
            if (spec.has("overhead")) {
                object.putObject("overhead").set("podFixed", spec.path("overhead"));
            }
        });
        collect(SecretValues.KIND, key.namespace(), spec);
        if (pod.path("status").path("phase").asString("").equals("Running")) {
            collect(CONFIG_MAP, key.namespace(), spec);
            spec.path("volumes").forEach(volume -> require(new Key(Key.CLAIM, key.namespace(),
                    volume.path("persistentVolumeClaim").path("claimName").asString("")), Placeholders::boundClaim));
        }
    }

    /** Collects the references of a pod spec to Secrets or to ConfigMaps. */
    private void collect(String kind, String namespace, JsonNode spec) {
        String field = kind.equals(CONFIG_MAP) ? "configMap" : "secret";
        Consumer<JsonNode> collector = reference -> {
            Key key = new Key(kind, namespace,
                    reference.path("name").asString(reference.path("secretName").asString("")));
            if (!key.name().isEmpty() && !key.name().equals(ROOT_CA) && !objects.has(key)) {
                dataKeys.computeIfAbsent(key, first -> new TreeSet<>()).addAll(reference.findValuesAsString("key"));
            }
        };
        for (JsonNode volume : spec.path("volumes")) {
            collector.accept(volume.path(field));
            volume.path("projected").path("sources").forEach(source -> collector.accept(source.path(field)));
        }
        for (String list : List.of("initContainers", "containers")) {
            for (JsonNode container : spec.path(list)) {
                container.path("envFrom").forEach(source -> collector.accept(source.path(field + "Ref")));
                container.path("env")
                        .forEach(variable -> collector.accept(variable.path("valueFrom").path(field + "KeyRef")));
            }
        }
    }

    private static void boundClaim(ObjectNode claim) {
        Adaptations.annotations(claim).put("pv.kubernetes.io/bind-completed", "yes");
        ObjectNode spec = claim.putObject("spec").put("storageClassName", "").put("volumeName",
                VALUE + "-" + UUID.nameUUIDFromBytes(Key.of(claim).toString().getBytes(UTF_8)));
        spec.putArray("accessModes").add("ReadWriteMany");
        spec.putObject("resources").putObject("requests").put("storage", "1Gi");
        claim.putObject("status").put("phase", "Bound").putObject("capacity").put("storage", "1Gi");
    }

    private void forClaim(ObjectNode claim) {
        if (!claim.path("status").path("phase").asString("").equals("Bound")) {
            return;
        }
        ObjectNode wanted = claim.withObjectProperty("spec");
        require(new Key(Key.STORAGE_CLASS, "", wanted.path("storageClassName").asString("")),
                storageClass -> storageClass
                        .put("provisioner", Adaptations.PROVISIONER).put("volumeBindingMode", "WaitForFirstConsumer"));
        String name = wanted.path("volumeName").asString("");
        require(new Key(Key.VOLUME, "", name), volume -> {
            ObjectNode spec = wanted.deepCopy().retain("accessModes", "storageClassName", "volumeMode");
            spec.putObject("capacity").put("storage",
                    wanted.path("resources").path("requests").path("storage").asString("1Gi"));
            spec.putObject("csi").put("driver", Adaptations.PROVISIONER).put("volumeHandle", name);
            spec.set("claimRef", claim.withObjectProperty("metadata").retain("namespace", "name", "uid"));
            volume.set("spec", spec).putObject("status").put("phase", "Bound");
        });
    }
}
