package io.myriad.apiserver.allocation;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

import tools.jackson.databind.JsonNode;

import io.myriad.api.selector.FieldSelector;
import io.myriad.api.selector.LabelSelector;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.Selection;
/** Lists a resource consistently, and decodes only the objects that have changed since the last list. Not thread-safe. */
final class Summaries<T> {
    private static final ObjectStorage.ListQuery ALL = new ObjectStorage.ListQuery(
            new Selection("", LabelSelector.everything(), FieldSelector.everything()), "",
            ObjectStorage.VersionMatch.UNSET, 0, "");

    private record Version(String namespace, String name, long resourceVersion) {}

    private final ServedResource resource;
    private final Function<JsonNode, T> summary;
    private Map<Version, T> known = Map.of();

    Summaries(ServedResource resource, Function<JsonNode, T> summary) {
        this.resource = resource;
        this.summary = summary;
    }

    /** Returns the summaries in the order of namespace and name. */
    Collection<T> list() {
        Map<Version, T> current = LinkedHashMap.newLinkedHashMap(known.size());
        for (CachedObject object : resource.storage().list(ALL).items()) {
            Version version = new Version(object.namespace(), object.name(), object.resourceVersion());
            T unchanged = known.get(version);
            current.put(version, unchanged != null ? unchanged : summary.apply(resource.form().decodeLazily(object)));
        }
        known = current;
        return current.values();
    }
}
