package io.myriad.importer.copy;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.value.Timestamps;
import io.myriad.importer.launch.SourceVersion;
import io.myriad.model.simulation.Imported;

/** Builds the copy: adapts each object as it arrives, and repairs the references between them at the end. */
public final class ClusterCopy {
    private static final ObjectType METADATA = Schema.builtin().type("io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta");
    private static final ObjectType POD = Schema.builtin().type("io.k8s.api.core.v1.Pod");
    private static final String INVALID = "objects with missing or invalid fields";

    private final Notes notes;
    private final RandomGenerator random;
    private final CopiedObjects objects;
    private final Adaptations adaptations;
    private final RedactedAddresses addresses = new RedactedAddresses();
    /** The resource versions in the source, which decide between duplicates. */
    private final Map<Key, Long> versions = new HashMap<>();
    private final Map<String, Key> byUid = new HashMap<>();
    private final Map<Key, ObjectNode> registrations = new LinkedHashMap<>();

    public ClusterCopy(Notes notes, InstantSource clock, RandomGenerator random) {
        this.notes = notes;
        this.random = random;
        this.objects = new CopiedObjects(clock, random);
        this.adaptations = new Adaptations(notes, Timestamps.format(clock.instant()));
    }

    /** Adds an object of the source, or notes why it is left out. The object is modified. */
    public void add(ObjectNode object, String place) {
        Key key = new Key("", "", "");
        try {
            key = Key.of(object);
            if (!object.path("metadata").path("resourceVersion").asString("").isEmpty()) {
                notes.coverage().exported();
            }
            if (Exclusions.isRegenerated(key.kind())) {
                notes.coverage().read(key.kind());
                notes.leftOut(Exclusions.REGENERATED, "");
            } else if (key.isValid() && !object.path("apiVersion").stringValue("").isEmpty()) {
                notes.coverage().read(key.kind());
                take(key, object, place);
            } else {
                leaveOutUnidentified(key, object, place);
            }
        } catch (StatusException | JacksonException | IllegalArgumentException | ClassCastException e) {
            notes.lost(INVALID, place, key); // without the message, which may quote a confidential value
        }
    }

    private void leaveOutUnidentified(Key key, JsonNode document, String place) {
        if (document.path("metadata").isObject() || (document.has("kind") && document.has("spec"))) {
            boolean typed = !key.shortKind().isEmpty() && !document.path("apiVersion").stringValue("").isEmpty();
            notes.lost(Notes.NOT_OBJECTS, place, new Key(typed ? key.kind() : "", key.namespace(), key.name()));
        } else {
            notes.leftOut(Notes.NOT_OBJECTS, place);
        }
    }

    private void take(Key givenKey, ObjectNode given, String place) {
        BuiltinKind kind = objects.builtin(givenKey.kind());
        // This comes first, since masked values are not Base64.
        boolean hadSecrets = (kind == null || givenKey.kind().equals(SecretValues.KIND))
                && SecretValues.replaceIn(given);
        if (givenKey.kind().equals(Key.POD)) {
            given.withObjectProperty("metadata").remove("managedFields"); // half of a pod's size
        }
        List<String> removedFields = List.of();
        ObjectNode object;
        try {
            object = convert(kind, given);
        } catch (StatusException e) {
            InvalidFields invalid = invalidFields(kind, given);
            if (!invalid.remaining().isEmpty()) {
                notes.lost(INVALID, place + ": " + invalid.remaining().getFirst(), givenKey);
                return;
            }
            removedFields = invalid.removed();
            object = convert(kind, given);
        }
        if (object == null) {
            notes.lost("objects of the unsupported version " + Key.kindOf(given).apiVersion(), place, givenKey);
            return;
        }
        Key key = Key.of(object);
        GeneratedFields.add(key, object, random);
        if (!isWanted(key, object, place)) {
            return;
        }
        requireUniqueUid(key, object.withObjectProperty("metadata"));
        if (hadSecrets) {
            notes.changed("Secrets have placeholders instead of their values and annotations", key);
        }
        if (key.kind().equals(SecretValues.KIND)) {
            Adaptations.labels(object).put(Imported.PLACEHOLDER_LABEL, "true");
        }
        for (String field : removedFields) {
            notes.changed("objects lost the invalid field " + field.replaceAll("\\[\\d+]", "[]"), key);
        }
        if (addresses.repair(key, object)) {
            notes.changed("objects have other IP addresses or none, since theirs were masked", key);
        }
        if (key.kind().equals(Key.NODE)) {
            notes.version(new SourceVersion(
                    object.path("status").path("nodeInfo").path("kubeletVersion").stringValue(""), true));
        }
        adaptations.apply(key, object);
        objects.put(object);
    }

    /** Returns null if the object's version is not supported. */
    private static @Nullable ObjectNode convert(@Nullable BuiltinKind kind, ObjectNode given) {
        if (kind == null) {
            return given.set("metadata", JsonReader.read(given.withObjectProperty("metadata"), METADATA).object());
        }
        ObjectNode object = kind.convert(given);
        if (object != null) {
            setScope(object, kind.resource().namespaced());
        }
        return object;
    }

    private static InvalidFields invalidFields(@Nullable BuiltinKind kind, ObjectNode given) {
        return kind == null
                ? new InvalidFields("metadata", given.withObjectProperty("metadata"), METADATA)
                : new InvalidFields("", given,
                        Objects.requireNonNullElse(Schema.builtin().kind(Key.kindOf(given)), kind.resource().type()));
    }

    /** Returns whether a converted object belongs into the copy, and otherwise notes why not. */
    private boolean isWanted(Key key, ObjectNode object, String place) {
        if (RemoteServers.isRegistration(object)) {
            object.findParents("caBundle").forEach(parent -> parent.asObject().remove("caBundle"));
            // The last applied configuration repeats the bundles.
            Adaptations.annotations(object).remove("kubectl.kubernetes.io/last-applied-configuration");
            registrations.put(key, object);
        }
        String exclusion = Exclusions.reason(key, object);
        if (!exclusion.isEmpty()) {
            notes.leftOut(exclusion, exclusion.equals(Exclusions.REGENERATED) ? "" : key.toString());
            return false;
        }
        String missing = RequiredFields.missing(key, object.path("spec"));
        if (!missing.isEmpty()) {
            notes.lost(INVALID, place + ": " + missing, key);
            return false;
        }
        return isNewest(key, object, place);
    }

    static void setScope(ObjectNode object, boolean namespaced) {
        ObjectNode metadata = object.withObjectProperty("metadata");
        if (!namespaced) {
            metadata.remove("namespace");
        } else if (metadata.path("namespace").stringValue("").isEmpty()) {
            metadata.put("namespace", "default");
        }
    }

    private boolean isNewest(Key key, JsonNode object, String place) {
        long version = object.path("metadata").path("resourceVersion").asLong(0);
        Long other = versions.get(key);
        if (other != null) {
            notes.leftOut("duplicates; the one with the highest resource version was taken", key + " at " + place);
        }
        versions.merge(key, version, Math::max);
        return other == null || version > other;
    }

    private void requireUniqueUid(Key key, ObjectNode metadata) {
        String uid = metadata.path("uid").stringValue("");
        if (!uid.isEmpty() && !byUid.computeIfAbsent(uid, first -> key).equals(key)) {
            metadata.remove("uid");
            notes.changed("objects have a new UID, since another object has theirs", key);
        }
    }

    /** Completes the copy. No object can be added afterwards. */
    public Copy finish() {
        Map<String, String> customKinds = new CustomKinds(objects, notes).resolve();
        removePodsWithoutNode();
        SortedMap<String, Integer> taken = new TreeMap<>();
        objects.forEach((key, value) -> taken.merge(key.kind(), 1, Integer::sum));
        new WorkloadRevisions(objects, notes).complete();
        new DanglingOwners(objects, notes).remove();
        new ExclusiveVolumes(objects, notes).mark();
        Gaps gaps = notes.coverage().gaps(customKinds);
        Set<Key> assumed = new Placeholders(objects, notes, gaps).add();
        return new Copy(objects, notes.report(taken), gaps, List.copyOf(registrations.values()), assumed);
    }

    private void removePodsWithoutNode() {
        objects.ofKind(Key.POD).forEach((key, pod) -> {
            String node = pod.view(POD).at("spec").at("nodeName").text();
            if (!node.isEmpty() && !objects.has(new Key(Key.NODE, "", node))) {
                objects.remove(key);
                notes.removed("pods whose Node is missing; their controllers replace them", key);
            }
        });
    }
}
