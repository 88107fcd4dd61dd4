package io.myriad.whatif.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.analysis.PodInfo;
import io.myriad.api.codec.ObjectView;
import io.myriad.control.informer.ObjectKey;
import io.myriad.importer.copy.Key;

/** Reads parts of pods that {@link PodInfo} lacks. */
public final class PodSpecs {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final Set<String> IN_EVERY_CLUSTER = Set.of("ConfigMap/kube-root-ca.crt", "ServiceAccount/default",
            "PriorityClass/system-cluster-critical", "PriorityClass/system-node-critical");
    /** The length of the random suffix of a generated name. */
    private static final int SUFFIX_LENGTH = 5;
    private static final int PREFIX_LENGTH_MAX = 58;

    private PodSpecs() {}

    /** Returns a pod as it is, and of a workload its pod template. */
    public static JsonNode pod(JsonNode object) {
        JsonNode spec = object.path("spec");
        return spec.has("containers")
                ? object
                : (spec.has("jobTemplate") ? spec.path("jobTemplate").path("spec") : spec).path("template");
    }

    /** Returns the PersistentVolumeClaims that a pod names. */
    public static List<ObjectKey> claims(ObjectView pod) {
        List<ObjectKey> claims = new ArrayList<>(0);
        for (ObjectView volume : pod.at("spec").at("volumes")) {
            String name = volume.at("persistentVolumeClaim").at("claimName").text();
            if (!name.isEmpty()) {
                claims.add(new ObjectKey(pod.at("metadata").at("namespace").text(), name));
            }
        }
        return claims;
    }

    /** Returns the objects without which a pod is refused or does not start, apart from Secrets and claims. */
    public static List<Key> requiredObjects(String namespace, JsonNode spec) {
        Stream<Key> configMaps = Stream.of("configMap", "configMapRef", "configMapKeyRef")
                .flatMap(field -> spec.findValues(field).stream())
                .filter(reference -> !reference.path("optional").asBoolean(false))
                .map(reference -> new Key("ConfigMap", namespace, reference.path("name").asString("")));
        return Stream.concat(configMaps, Stream.of(
                new Key("ServiceAccount", namespace,
                        spec.path("serviceAccountName").asString(spec.path("serviceAccount").asString(""))),
                new Key("PriorityClass.scheduling.k8s.io", "", spec.path("priorityClassName").asString("")),
                new Key("RuntimeClass.node.k8s.io", "", spec.path("runtimeClassName").asString(""))))
                .filter(key -> !key.name().isEmpty() && !IN_EVERY_CLUSTER.contains(key.shortKind() + "/" + key.name()))
                .toList();
    }

    /** Returns the required terms of a pod's affinity and anti-affinity to other pods. */
    static List<ObjectView> requiredPodTerms(ObjectView pod) {
        List<ObjectView> terms = new ArrayList<>(0);
        for (String part : List.of("podAffinity", "podAntiAffinity")) {
            pod.at("spec").at("affinity").at(part).at(REQUIRED).forEach(terms::add);
        }
        return terms;
    }

    /** Whether the API server has named a pod, so that its replacement need not wait for its deletion. */
    public static boolean hasGeneratedName(ObjectView pod) {
        String prefix = pod.at("metadata").at("generateName").text();
        return !prefix.isEmpty() && pod.at("metadata").at("name").text()
                .length() == Math.min(prefix.length(), PREFIX_LENGTH_MAX) + SUFFIX_LENGTH;
    }
}
