package io.myriad.model.pod;

import java.util.HashSet;
import java.util.Set;

import tools.jackson.databind.JsonNode;

/** The objects that a pod refers to, by kind, which its node must be able to read. */
public final class PodReferences {
    /** The kinds of objects that a pod can reference. */
    public enum Kind {
        SERVICE_ACCOUNT, SECRET, CONFIG_MAP, CLAIM, RESOURCE_CLAIM
    }

    /** Volume types that need no API objects, apart from secret references, which are collected separately. */
    private static final Set<String> SELF_CONTAINED = Set.of("awsElasticBlockStore", "azureDisk", "cephfs", "cinder",
            "downwardAPI", "emptyDir", "fc", "flexVolume", "flocker", "gcePersistentDisk", "gitRepo", "hostPath",
            "image", "iscsi", "nfs", "photonPersistentDisk", "portworxVolume", "quobyte", "rbd", "scaleIO", "storageos",
            "vsphereVolume");

    private PodReferences() {}

    /** Returns the names of the objects of one kind that a pod references. */
    public static Set<String> of(JsonNode pod, Kind kind) {
        JsonNode spec = pod.path("spec");
        Set<String> names = new HashSet<>();
        switch (kind) {
            case SERVICE_ACCOUNT -> add(names, spec.path("serviceAccountName"));
            case CLAIM -> claims(pod, spec, names);
            case RESOURCE_CLAIM -> resourceClaims(pod, names);
            case CONFIG_MAP -> {
                volumes(spec, names, "configMap", "name");
                containers(spec, names, "configMapRef", "configMapKeyRef");
            }
            case SECRET -> {
                volumes(spec, names, "secret", "secretName");
                containers(spec, names, "secretRef", "secretKeyRef");
                spec.path("imagePullSecrets").forEach(reference -> add(names, reference.path("name")));
                volumeDriverSecrets(spec, names);
            }
        }
        return names;
    }

    /** Returns the first API resource that the pod references, or empty if it references none. */
    public static String firstNeeded(JsonNode pod) {
        if (!of(pod, Kind.SERVICE_ACCOUNT).isEmpty()) {
            return "serviceaccounts";
        }
        if (!of(pod, Kind.SECRET).isEmpty()) {
            return "secrets";
        }
        if (!of(pod, Kind.CONFIG_MAP).isEmpty()) {
            return "configmaps";
        }
        if (!pod.path("spec").path("resourceClaims").isEmpty()) {
            return "resourceclaims";
        }
        for (JsonNode volume : pod.path("spec").path("volumes")) {
            for (String source : volume.propertyNames()) {
                boolean projected = source.equals("projected");
                if (projected && !volume.path(source).path("sources").valueStream()
                        .allMatch(one -> one.propertyNames().stream().allMatch("downwardAPI"::equals))
                        || !projected && !source.equals("name") && !SELF_CONTAINED.contains(source)) {
                    return "API objects through the volume " + volume.path("name").stringValue("");
                }
            }
        }
        return "";
    }

    private static void resourceClaims(JsonNode pod, Set<String> names) {
        pod.path("spec").path("resourceClaims").forEach(claim -> add(names, claim.path("resourceClaimName")));
        JsonNode status = pod.path("status");
        status.path("resourceClaimStatuses").forEach(claim -> add(names, claim.path("resourceClaimName")));
        add(names, status.path("extendedResourceClaimStatus").path("resourceClaimName"));
    }

    private static void claims(JsonNode pod, JsonNode spec, Set<String> names) {
        for (JsonNode volume : spec.path("volumes")) {
            add(names, volume.path("persistentVolumeClaim").path("claimName"));
            if (volume.has("ephemeral")) {
                names.add(
                        pod.path("metadata").path("name").stringValue("") + "-" + volume.path("name").stringValue(""));
            }
        }
    }

    private static void volumes(JsonNode spec, Set<String> names, String source, String nameField) {
        for (JsonNode volume : spec.path("volumes")) {
            add(names, volume.path(source).path(nameField));
            for (JsonNode projection : volume.path("projected").path("sources")) {
                add(names, projection.path(source).path("name"));
            }
        }
    }

    private static void containers(JsonNode spec, Set<String> names, String from, String keyRef) {
        for (String list : new String[]{"containers", "initContainers", "ephemeralContainers"}) {
            for (JsonNode container : spec.path(list)) {
                container.path("envFrom").forEach(source -> add(names, source.path(from).path("name")));
                container.path("env")
                        .forEach(variable -> add(names, variable.path("valueFrom").path(keyRef).path("name")));
            }
        }
    }

    private static void volumeDriverSecrets(JsonNode spec, Set<String> names) {
        for (JsonNode volume : spec.path("volumes")) {
            for (JsonNode source : volume) {
                add(names, source.path("secretRef").path("name"));
                add(names, source.path("nodePublishSecretRef").path("name"));
            }
            add(names, volume.path("azureFile").path("secretName"));
        }
    }

    private static void add(Set<String> names, JsonNode name) {
        String text = name.stringValue("");
        if (!text.isEmpty()) {
            names.add(text);
        }
    }
}
