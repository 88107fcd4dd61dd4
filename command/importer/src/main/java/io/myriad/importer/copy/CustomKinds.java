package io.myriad.importer.copy;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.storage.StoredKind;

/** Matches custom resources with their definitions. */
record CustomKinds(CopiedObjects objects, Notes notes) {
    /** Returns how each defined kind is stored. */
    static Map<String, StoredKind> stored(CopiedObjects objects) {
        Map<String, StoredKind> kinds = new HashMap<>();
        objects.forEachTree(Key.DEFINITION, (key, definition) -> {
            JsonNode spec = definition.path("spec");
            GroupVersionKind kind = kindOf(spec);
            kinds.put(Key.kindName(kind), BuiltinKind.KEYS.custom(
                    new GroupVersionResource(kind.group(), "", spec.path("names").path("plural").asString("")),
                    isNamespaced(spec), kind));
        });
        return kinds;
    }

    private static GroupVersionKind kindOf(JsonNode spec) {
        return new GroupVersionKind(spec.path("group").asString(""), "", spec.path("names").path("kind").asString(""));
    }

    private static boolean isNamespaced(JsonNode spec) {
        return spec.path("scope").asString("").equals("Namespaced");
    }

    /**
     * Removes the objects of undefined kinds, and makes the others agree with their definitions. Returns the kinds by the
     * names of their definitions.
     */
    Map<String, String> resolve() {
        Map<String, String> kinds = new HashMap<>();
        objects.forEachTree(Key.DEFINITION, (key, definition) -> {
            JsonNode spec = definition.path("spec");
            String kind = Key.kindName(kindOf(spec));
            kinds.put(key.name(), kind);
            Map<String, Integer> versions = conform(kind, isNamespaced(spec), spec.path("versions"));
            if (RemoteServers.removeConversionWebhook(definition)) {
                versions.entrySet().stream().max(Map.Entry.comparingByValue())
                        .ifPresent(commonest -> storeAs(definition, commonest.getKey()));
                objects.put(definition);
                notes.changed("CustomResourceDefinitions have no conversion webhook", key);
            }
        });
        for (String kind : objects.kinds()) {
            if (objects.builtin(kind) == null && !kinds.containsValue(kind)) {
                objects.ofKind(kind).keySet().forEach(key -> leaveOut(key, "objects of the unknown kind " + kind));
            }
        }
        return kinds;
    }

    /** Corrects the scope of a kind's objects, and returns their number by version. */
    private Map<String, Integer> conform(String kind, boolean namespaced, JsonNode defined) {
        Map<String, Integer> versions = new TreeMap<>();
        objects.ofKind(kind).forEach((key, value) -> {
            String version = GroupVersionKind.of(value.apiVersion(), "").version();
            if (defined.valueStream().noneMatch(one -> one.path("name").asString("").equals(version))) {
                leaveOut(key, "custom resources in a version that their CRD does not have");
                return;
            }
            versions.merge(version, 1, Integer::sum);
            if (namespaced == key.namespace().isEmpty()) {
                objects.edit(key, object -> ClusterCopy.setScope(object, namespaced));
                objects.remove(key);
            }
        });
        return versions;
    }

    /** Without a conversion, the schema of another storage version would prune the objects' fields. */
    private static void storeAs(ObjectNode definition, String version) {
        for (JsonNode defined : definition.path("spec").path("versions")) {
            defined.asObject().put("storage", defined.path("name").asString("").equals(version));
        }
        definition.withObjectProperty("status").putArray("storedVersions").add(version);
    }

    private void leaveOut(Key key, String reason) {
        objects.remove(key);
        notes.removed(reason, key);
    }
}
