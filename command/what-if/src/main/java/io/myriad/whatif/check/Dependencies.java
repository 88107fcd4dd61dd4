package io.myriad.whatif.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.control.client.ApiObject;
import io.myriad.importer.copy.Key;
import io.myriad.throwaway.Manifest;
import io.myriad.whatif.manifest.Definitions;
import io.myriad.whatif.manifest.References;
import io.myriad.whatif.source.Source;

/**
 * The references of a revision to objects that neither it nor the target has.
 *
 * @param assumed those that are taken to be resolved elsewhere
 * @param unresolved the new ones
 * @param deleted those to objects that the change deletes
 */
public record Dependencies(List<Need> assumed, List<Need> unresolved, List<Need> deleted) {
    /** The kinds whose controllers create a Secret, with the place of its name. By default it has the object's own. */
    private static final Map<String, String> SECRET_MAKERS = Map.of("Certificate.cert-manager.io", "/spec/secretName",
            "ExternalSecret.external-secrets.io", "/spec/target/name", "SealedSecret.bitnami.com",
            "/spec/template/metadata/name");
    private static final Set<String> IN_EVERY_CLUSTER = Set.of("Namespace default", "Namespace kube-system",
            "Namespace kube-public", "Namespace kube-node-lease", "Service default/kubernetes");

    /**
     * Classifies the references of a revision.
     *
     * @param previous the old revision; empty if there is none
     * @param removed the objects that the change deletes
     * @param namespace the namespace that the user has named, which exists
     */
    public static Dependencies of(List<Manifest> current, List<Manifest> previous, List<Manifest> removed,
            String namespace, Source target) {
        Set<Key> gone = keys(removed);
        Set<Key> made = Stream
                .concat(current.stream().<JsonNode>map(Manifest::object),
                        SECRET_MAKERS.keySet().stream().flatMap(target::objects).map(ApiObject::tree))
                .flatMap(object -> secretOf(object).stream()).collect(Collectors.toSet());
        // An object whose keys were needed before was needed itself.
        Set<String> old = open(previous, target).flatMap(need -> Stream.of(need.target(), need.object().toString()))
                .collect(Collectors.toSet());
        Set<Key> unmade = removed.stream().flatMap(manifest -> secretOf(manifest.object()).stream())
                .collect(Collectors.toSet());
        Dependencies all = new Dependencies(new ArrayList<>(), new ArrayList<>(),
                new ArrayList<>(ofDefinitions(current, removed)));
        current.stream().flatMap(manifest -> Need.allOf(manifest).stream())
                .filter(need -> gone.contains(need.object()) && !made.contains(need.object()))
                .forEach(all.deleted::add);
        open(current, target).filter(need -> !gone.contains(need.object()) || made.contains(need.object()))
                .forEach(need -> {
                    Key object = need.object();
                    boolean given = made.contains(object)
                            || (object.kind().equals("Namespace") && object.name().equals(namespace));
                    if (given || !target.hasAll(object.kind()) || object.kind().equals("Secret")) {
                        boolean known = given || (old.contains(need.target()) && !unmade.contains(object))
                                || (object.kind().equals("Namespace") && previous.isEmpty());
                        (known ? all.assumed : all.unresolved).add(need);
                    }
                });
        return all;
    }

    /** Returns the essential references of a revision to objects that neither it nor the target has. */
    private static Stream<Need> open(List<Manifest> revision, Source target) {
        Set<Key> defined = keys(revision);
        // Claims are bound to the volumes of their class without a StorageClass.
        revision.stream().filter(manifest -> manifest.kind().equals(Key.VOLUME)).forEach(volume -> defined.add(new Key(
                Key.STORAGE_CLASS, "", volume.object().path("spec").path("storageClassName").asString(""))));
        return revision.stream().flatMap(manifest -> Need.allOf(manifest).stream())
                .filter(need -> need.essential() && !defined.contains(need.object()) && !target.has(need.object())
                        && !IN_EVERY_CLUSTER.contains(need.object().toString())
                        && !need.object().name().equals(References.ROOT_CA));
    }

    /** The deletion of a definition deletes the objects of its kind. */
    private static List<Need> ofDefinitions(List<Manifest> current, List<Manifest> removed) {
        return removed.stream().filter(Definitions::isOne).flatMap(definition -> current.stream()
                .filter(manifest -> Key.kindName(manifest.type()).equals(Definitions.kind(definition)))
                .map(manifest -> new Need(manifest, Key.of(definition.object()), "", false))).toList();
    }

    /** Returns the keys of the objects of some manifests. */
    public static Set<Key> keys(List<Manifest> manifests) {
        return manifests.stream().map(manifest -> Key.of(manifest.object()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Returns the Secret that the controller of a custom resource creates. */
    static Optional<Key> secretOf(JsonNode object) {
        Key key = Key.of(object);
        return Optional.ofNullable(SECRET_MAKERS.get(key.kind()))
                .map(name -> new Key("Secret", key.namespace(), object.at(name).stringValue(key.name())));
    }

    /** Returns the objects that need a placeholder, with their keys. */
    public Map<Key, Set<String>> placeholders() {
        Map<Key, Set<String>> keys = new LinkedHashMap<>();
        // A Service is never made up, since its ports would be.
        Stream.of(assumed.stream(), unresolved.stream(),
                deleted.stream().filter(need -> need.object().kind().equals("Namespace")))
                .flatMap(needs -> needs).filter(need -> !need.object().kind().equals("Service"))
                .forEach(need -> keys.computeIfAbsent(need.object(), _ -> new TreeSet<>()).add(need.key()));
        keys.values().forEach(names -> names.remove(""));
        return keys;
    }

    /** Returns the names of what is taken to exist elsewhere. */
    public List<String> assumptions() {
        return assumed.stream().map(need -> need.object().toString()).distinct().sorted().toList();
    }
}
