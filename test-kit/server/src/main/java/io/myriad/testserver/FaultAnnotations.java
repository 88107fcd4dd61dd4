package io.myriad.testserver;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.throwaway.Installer;

/**
 * Sets the annotations of a fault on an object, and later restores the object's own. Those are saved in a further
 * annotation, so that no state outlives the object.
 */
final class FaultAnnotations {
    /** A JSON object that has, for each annotation of the fault, the pair of its value and the replaced one. */
    private static final String REPLACED = "test.myriad.io/replaced-annotations";

    private FaultAnnotations() {}

    /** Patches an object so that it has the annotations of this fault and of no other; empty for no fault. */
    static void apply(ApiClient client, ApiPath collection, ApiObject object, Map<String, String> fault) {
        Map<String, String> current = object.annotations();
        Map<String, String> wanted = with(current, fault);
        if (wanted.equals(current)) {
            return;
        }
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        ObjectNode changes = patch.putObject("metadata").putObject("annotations");
        Stream.concat(current.keySet().stream(), wanted.keySet().stream())
                .filter(key -> !Objects.equals(current.get(key), wanted.get(key)))
                .forEach(key -> changes.put(key, wanted.get(key)));
        Installer.unlessDeleted(
                () -> client.patch(collection.in(object.namespace()).named(object.name()), PatchType.MERGE, patch));
    }

    /** Returns the annotations with this fault in place of an earlier one. A value that was changed since is the object's own. */
    static Map<String, String> with(Map<String, String> current, Map<String, String> fault) {
        Map<String, String> annotations = new HashMap<>(current);
        annotations.remove(REPLACED);
        JsonMapper.shared().readTree(current.getOrDefault(REPLACED, "{}")).forEachEntry((key, pair) -> {
            if (annotations.remove(key, pair.path(0).asString("")) && pair.path(1).isString()) {
                annotations.put(key, pair.path(1).stringValue());
            }
        });
        if (!fault.isEmpty()) {
            ObjectNode replaced = JsonNodes.FACTORY.objectNode();
            fault.forEach((key, value) -> replaced.putArray(key).add(value).add(annotations.get(key)));
            annotations.putAll(fault);
            annotations.put(REPLACED, replaced.toString());
        }
        return annotations;
    }
}
