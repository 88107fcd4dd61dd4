package io.myriad.whatif.copy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.importer.copy.Key;
import io.myriad.importer.copy.SimulatedStorage;
import io.myriad.throwaway.Manifest;
import io.myriad.whatif.manifest.Refusals;

/** Creates what manifests expect to exist elsewhere: placeholders for objects, and stand-ins for definitions. */
public record Provisions(Workspace copy) {
    private static final String PLACEHOLDER = "placeholder";
    private static final Map<String, String> API_VERSIONS = Map.of("PriorityClass", "scheduling.k8s.io/v1",
            "RuntimeClass",
            "node.k8s.io/v1", "StorageClass", "storage.k8s.io/v1");

    /** Creates a placeholder for each object that the copy lacks, and gives ConfigMaps and Secrets these keys. */
    public void placeholders(Map<Key, Set<String>> keysByObject) {
        keysByObject.keySet().stream().map(key -> key.kind().equals("Namespace") ? key.name() : key.namespace())
                .filter(name -> !name.isEmpty()).distinct().forEach(this::namespace);
        keysByObject.forEach((key, keys) -> {
            if (key.kind().equals(Key.CLAIM)) {
                placeholder(new Key(Key.STORAGE_CLASS, "", PLACEHOLDER), Set.of());
            }
            placeholder(key, keys);
        });
    }

    /** The controller would create the default ServiceAccount too late for the first pod. */
    private void namespace(String name) {
        placeholder(new Key("Namespace", "", name), Set.of());
        placeholder(new Key("ServiceAccount", name, "default"), Set.of());
    }

    private void placeholder(Key key, Set<String> keys) {
        ObjectNode object = Manifest.newObject(API_VERSIONS.getOrDefault(key.shortKind(), "v1"), key.shortKind(),
                key.name());
        object.withObjectProperty("metadata").put("namespace", key.namespace());
        switch (key.shortKind()) {
            // The value is valid Base64, as a Secret requires.
            case "ConfigMap", "Secret" -> keys.forEach(name -> object.withObjectProperty("data").put(name, "e30="));
            case "PriorityClass" -> object.put("value", 0);
            case "RuntimeClass" -> object.put("handler", PLACEHOLDER);
            case "StorageClass" -> object.put("provisioner", SimulatedStorage.PROVISIONER).put("volumeBindingMode",
                    "WaitForFirstConsumer").put("allowVolumeExpansion", true);
            case Key.CLAIM -> {
                ObjectNode spec = object.putObject("spec").put("storageClassName", PLACEHOLDER);
                spec.putArray("accessModes").add("ReadWriteMany");
                spec.putObject("resources").putObject("requests").put("storage", "1Gi");
            }
            default -> {}
        }
        Manifest manifest = new Manifest("", object);
        if (!create(manifest) && object.has("data")) {
            attempt(manifest, path -> copy.references()
                    .applied(copy.client().patch(path, PatchType.MERGE, object.retain("data"))));
        }
    }

    private boolean create(Manifest manifest) {
        return attempt(manifest,
                path -> copy.references().applied(copy.client().create(path.named(""), manifest.object())));
    }

    /** A refusal is no error: the object exists, or its name is invalid, for which the manifest is refused too. */
    private boolean attempt(Manifest manifest, Consumer<ApiPath> write) {
        try {
            copy.objects().path(manifest).ifPresent(write);
            return true;
        } catch (StatusException e) {
            if (!Refusals.isRefusal(e.status())) {
                throw e;
            }
            return false;
        }
    }

    /** Whether the copy lacks a kind that the real cluster may have. */
    public boolean lacks(GroupVersionKind kind) {
        return copy.objects().resource(kind) == null && !copy.source().knowsKindsOf(kind.group())
                && copy.objects().apiVersions().stream().noneMatch(served -> served.startsWith(kind.group() + "/")
                        && served.endsWith("/" + kind.kind()));
    }

    /** Creates definitions, and waits until their kinds are served. */
    public void define(List<Manifest> definitions) {
        copy.objects().awaitEstablished(definitions.stream().filter(this::create).toList());
    }
}
