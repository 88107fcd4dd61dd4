package io.myriad.whatif.manifest;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.importer.copy.Key;
import io.myriad.whatif.source.Source;

/**
 * Decides which references of new pods to ConfigMaps and Secrets the kubelets can check. The other objects may exist in
 * the real cluster without the copy knowing their keys. Thread-safe.
 */
public final class References {
    /** The ConfigMap that a controller publishes in every namespace. */
    public static final String ROOT_CA = "kube-root-ca.crt";

    private final Source source;
    /** Whether the source has all ConfigMaps of a real cluster. */
    private final boolean allConfigMaps;
    /** For each applied ConfigMap and Secret, whether its keys are known. */
    private final Map<Key, Boolean> applied = new ConcurrentHashMap<>();
    private final Set<DataReference> unchecked = ConcurrentHashMap.newKeySet();
    private final Set<DataReference> old = ConcurrentHashMap.newKeySet();

    public References(Source source) {
        this.source = source;
        this.allConfigMaps = source.hasAll(DataReference.CONFIG_MAP);
    }

    /** Records that a change deletes an object. */
    public void deleted(Key key) {
        applied.put(key, true);
    }

    /** Records an object that the copy has stored, or that is about to be deployed. */
    public void applied(ObjectNode object) {
        Key key = Key.of(object);
        if (key.kind().equals(DataReference.CONFIG_MAP) || key.kind().equals(DataReference.SECRET)) {
            applied.put(key, hasContent(ObjectView.of(object)));
        }
    }

    /** An object without any key is usually filled by a controller. */
    private static boolean hasContent(ObjectView object) {
        return Stream.of("data", "binaryData", "stringData").anyMatch(field -> !object.at(field).isEmpty());
    }

    /** Whether the copy has the object with its real keys, or it is certain that the object does not exist. */
    public boolean isChecked(Key key) {
        Boolean known = applied.get(key);
        if (known != null) {
            return known;
        }
        ObjectView object = source.view(key.kind(), key.namespace(), key.name());
        return object.isPresent()
                ? !source.isAssumed(key) && hasContent(object)
                : allConfigMaps && key.kind().equals(DataReference.CONFIG_MAP) && !key.name().equals(ROOT_CA);
    }

    /** Makes the references of a new pod optional unless they can be checked, and records those. */
    public void relax(String namespace, ObjectNode pod) {
        DataReference.visit(namespace, pod.path("spec"), (field, references) -> {
            Key object = references.getFirst().object();
            if (!isChecked(object)) {
                field.put("optional", true);
                references.stream()
                        .filter(one -> !object.name().equals(ROOT_CA) && !(one.key().isEmpty() && exists(object)))
                        .forEach(unchecked::add);
            }
        });
    }

    private boolean exists(Key key) {
        return applied.containsKey(key)
                || (source.view(key.kind(), key.namespace(), key.name()).isPresent() && !source.isAssumed(key));
    }

    /**
     * Begins the change. The references of all earlier pods count as old.
     *
     * @param previous the references of the objects that the manifests replace
     */
    public void begin(Collection<DataReference> previous) {
        old.addAll(unchecked);
        old.addAll(previous);
        unchecked.clear();
    }

    /** Returns the references since the beginning that were not checked, by whether the cluster had them before. */
    public List<DataReference> unchecked(boolean hadBefore) {
        return unchecked.stream().filter(one -> hadBefore == (old.contains(one)
                || one.isResolvedBy(source.view(one.object().kind(), one.object().namespace(), one.object().name()))))
                .sorted(Comparator.comparing(DataReference::toString)).toList();
    }
}
