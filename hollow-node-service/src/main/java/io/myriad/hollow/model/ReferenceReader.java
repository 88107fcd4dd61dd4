package io.myriad.hollow.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Names;
import io.myriad.hollow.preflight.ObjectKeys;

/**
 * Collects the objects that must exist before a pod can start. Skips the service account token volume, which every pod
 * has and whose sources exist in every namespace.
 */
final class ReferenceReader {
    private final List<Reference> found = new ArrayList<>(0);
    private final String namespace;

    private ReferenceReader(String namespace) {
        this.namespace = namespace;
    }

    /** Returns the objects that the mounted volumes in a pod's spec require, optionally with the modes of claims. */
    static List<Reference> ofVolumes(String namespace, JsonNode spec, boolean withModes) {
        ReferenceReader reader = new ReferenceReader(namespace);
        Map<String, String> modes = new HashMap<>();
        for (String list : List.of("initContainers", "containers")) {
            for (JsonNode container : spec.path(list)) {
                container.path("volumeMounts")
                        .forEach(mount -> modes.put(mount.path("name").asString(""), ObjectKeys.FILE_SYSTEM));
                container.path("volumeDevices")
                        .forEach(device -> modes.put(device.path("name").asString(""), ObjectKeys.BLOCK));
            }
        }
        for (JsonNode volume : spec.path("volumes")) {
            String name = volume.path("name").asString("");
            String mode = modes.get(name);
            if (mode != null && !name.startsWith(Names.TOKEN_VOLUME_PREFIX)) {
                reader.volume(name, volume, withModes ? mode : "");
            }
        }
        return List.copyOf(reader.found);
    }

    /** Returns the objects that a container's environment variables require. */
    static List<Reference> ofEnvironment(String namespace, JsonNode container) {
        ReferenceReader reader = new ReferenceReader(namespace);
        reader.environment(container);
        return List.copyOf(reader.found);
    }

    private void environment(JsonNode container) {
        for (JsonNode source : container.path("envFrom")) {
            add(ObjectName.Kind.CONFIG_MAP, source.path("configMapRef"), "name", "", "");
            add(ObjectName.Kind.SECRET, source.path("secretRef"), "name", "", "");
        }
        for (JsonNode variable : container.path("env")) {
            JsonNode source = variable.path("valueFrom");
            if (!source.isMissingNode()) {
                JsonNode configMap = source.path("configMapKeyRef");
                add(ObjectName.Kind.CONFIG_MAP, configMap, "name", configMap.path("key").asString(""), "");
                JsonNode secret = source.path("secretKeyRef");
                add(ObjectName.Kind.SECRET, secret, "name", secret.path("key").asString(""), "");
            }
        }
    }

    private void volume(String name, JsonNode volume, String mode) {
        items(ObjectName.Kind.CONFIG_MAP, volume.path("configMap"), "name", name);
        items(ObjectName.Kind.SECRET, volume.path("secret"), "secretName", name);
        add(ObjectName.Kind.CLAIM, volume.path("persistentVolumeClaim"), "claimName", mode, name);
        if (volume.has("ephemeral")) {
            found.add(new Reference(new ObjectName(ObjectName.Kind.CLAIM, namespace, ""), mode, name));
        }
        for (JsonNode source : volume.path("projected").path("sources")) {
            items(ObjectName.Kind.CONFIG_MAP, source.path("configMap"), "name", name);
            items(ObjectName.Kind.SECRET, source.path("secret"), "name", name);
            add(ObjectName.Kind.TRUST_BUNDLE, source.path("clusterTrustBundle"), "name", "", name);
        }
    }

    private void items(ObjectName.Kind kind, JsonNode source, String field, String volume) {
        if (source.path("items").isEmpty()) {
            add(kind, source, field, "", volume);
        }
        for (JsonNode item : source.path("items")) {
            add(kind, source, field, item.path("key").asString(""), volume);
        }
    }

    private void add(ObjectName.Kind kind, JsonNode source, String field, String key, String volume) {
        String name = source.path(field).asString("");
        if (!name.isEmpty() && !source.path("optional").asBoolean(false)) {
            String scope = kind == ObjectName.Kind.TRUST_BUNDLE ? "" : namespace;
            found.add(new Reference(new ObjectName(kind, scope, name), key, volume));
        }
    }
}
