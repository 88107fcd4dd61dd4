package io.myriad.importer.copy;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ObjectView;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Adds the objects that the source must have had, so that new pods are admitted and start. Apart from Secrets, an object
 * is added only if another one proves that it existed, or if the source says nothing about its kind: a pod that waits
 * for a missing claim keeps waiting.
 */
final class Placeholders {
    static final String VALUE = "placeholder";
    /** Published in every namespace by a controller. */
    static final String ROOT_CA = "kube-root-ca.crt";
    private static final String CONFIG_MAP = "ConfigMap";
    private static final String ACCOUNT = "ServiceAccount";
    private static final String PRIORITY_CLASS = "PriorityClass.scheduling.k8s.io";
    private static final String RUNTIME_CLASS = "RuntimeClass.node.k8s.io";
    /** The kinds that admission looks up for a new pod. */
    private static final Set<String> ADMISSION_KINDS = Set.of(ACCOUNT, PRIORITY_CLASS, RUNTIME_CLASS);
    private static final List<String> WORKLOADS = List.of(Key.DEPLOYMENT, Key.REPLICA_SET, Key.STATEFUL_SET,
            Key.DAEMON_SET, Key.JOB, Key.CRON_JOB, "ReplicationController");

    private final CopiedObjects objects;
    private final Notes notes;
    /** Those of the admission kinds of which the source does not tell whether an object exists. */
    private final Set<String> unknownKinds;
    /** The missing ConfigMaps and Secrets, with the keys that pods refer to. */
    private final Map<Key, Set<String>> dataKeys = new LinkedHashMap<>();
    private final Set<Key> added = new HashSet<>();

    Placeholders(CopiedObjects objects, Notes notes, Gaps gaps) {
        this.objects = objects;
        this.notes = notes;
        this.unknownKinds = ADMISSION_KINDS.stream()
                .filter(kind -> gaps.isModel() ? !objects.kinds().contains(kind) : !gaps.wasRead(kind))
                .collect(Collectors.toSet());
    }

    /** Returns the keys of the added objects. */
    Set<Key> add() {
        objects.forEachView(Key.POD, this::forPod);
        WORKLOADS.forEach(kind -> objects.forEachView(kind, this::forWorkload));
        dataKeys.forEach((key, names) -> require(key, object -> names.forEach(name -> object.withObjectProperty("data")
                .put(name, key.kind().equals(CONFIG_MAP) ? VALUE : SecretValues.placeholder(name)))));
        objects.forEachTree(Key.CLAIM, (key, claim) -> forClaim(claim));
        objects.forEach((key, value) -> require(new Key("Namespace", "", key.namespace()), Adaptations::activate));
        ObjectNode driver = objects.placeholder(new Key(Key.CSI_DRIVER, "", Adaptations.PROVISIONER));
        driver.putObject("spec").put("attachRequired", false);
        objects.put(driver);
        return Set.copyOf(added);
    }

    private void require(Key key, Consumer<ObjectNode> content) {
        if (!objects.has(key) && key.isValid()) {
            ObjectNode object = objects.placeholder(key);
            content.accept(object);
            objects.put(object);
            added.add(key);
            notes.changed("placeholders for the kind " + key.shortKind()
                    + (key.kind().equals(Key.VOLUME) ? ", which are not tied to a zone" : ""), key);
        }
    }

    private void forPod(Key key, ObjectView pod) {
        ObjectView spec = pod.at("spec");
        forAdmission(key.namespace(), spec, ADMISSION_KINDS);
        boolean running = pod.at("status").at("phase").text().equals("Running");
        collectData(key.namespace(), spec, running);
        if (running) {
            spec.at("volumes").forEach(volume -> require(new Key(Key.CLAIM, key.namespace(),
                    volume.at("persistentVolumeClaim").at("claimName").text()), Placeholders::boundClaim));
        }
    }

    private void forWorkload(Key key, ObjectView workload) {
        ObjectView owner = key.kind().equals(Key.CRON_JOB) ? workload.at("spec").at("jobTemplate") : workload;
        ObjectView spec = owner.at("spec").at("template").at("spec");
        forAdmission(key.namespace(), spec, unknownKinds);
        collectData(key.namespace(), spec, false);
    }

    private void forAdmission(String namespace, ObjectView spec, Set<String> kinds) {
        if (kinds.contains(ACCOUNT)) {
            require(new Key(ACCOUNT, namespace, spec.at("serviceAccountName").text()), account -> {});
        }
        String priorityClass = spec.at("priorityClassName").text();
        if (kinds.contains(PRIORITY_CLASS) && !priorityClass.startsWith("system-")) {
            require(new Key(PRIORITY_CLASS, "", priorityClass), object -> {
                String policy = spec.at("preemptionPolicy").text();
                object.put("value", (int) spec.at("priority").integer()).put("preemptionPolicy",
                        policy.isEmpty() ? "PreemptLowerPriority" : policy);
            });
        }
        if (kinds.contains(RUNTIME_CLASS)) {
            require(new Key(RUNTIME_CLASS, "", spec.at("runtimeClassName").text()), object -> {
                object.put("handler", VALUE);
                if (!spec.at("overhead").isEmpty()) {
                    object.putObject("overhead").set("podFixed", spec.at("overhead").tree());
                }
            });
        }
    }

    /** Collects the references of a pod spec to Secrets, and optionally to ConfigMaps. */
    private void collectData(String namespace, ObjectView spec, boolean configMaps) {
        BiConsumer<ObjectView, ObjectView> collector = (secret, configMap) -> {
            collect(SecretValues.KIND, namespace, secret);
            if (configMaps) {
                collect(CONFIG_MAP, namespace, configMap);
            }
        };
        for (ObjectView volume : spec.at("volumes")) {
            collector.accept(volume.at("secret"), volume.at("configMap"));
            volume.at("projected").at("sources")
                    .forEach(source -> collector.accept(source.at("secret"), source.at("configMap")));
        }
        for (String list : List.of("initContainers", "containers")) {
            for (ObjectView container : spec.at(list)) {
                container.at("envFrom")
                        .forEach(source -> collector.accept(source.at("secretRef"), source.at("configMapRef")));
                for (ObjectView variable : container.at("env")) {
                    ObjectView source = variable.at("valueFrom");
                    collector.accept(source.at("secretKeyRef"), source.at("configMapKeyRef"));
                }
            }
        }
    }

    private void collect(String kind, String namespace, ObjectView view) {
        if (!view.isPresent()) {
            return;
        }
        JsonNode reference = view.tree();
        Key key = new Key(kind, namespace, reference.path("name").asString(reference.path("secretName").asString("")));
        if (!key.name().isEmpty() && !key.name().equals(ROOT_CA) && !objects.has(key)) {
            dataKeys.computeIfAbsent(key, first -> new TreeSet<>()).addAll(reference.findValuesAsString("key"));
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
