package io.myriad.importer.copy;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.value.Timestamps;
import io.myriad.cli.imports.RemoteServers;

/** Builds the copy: adapts each object as it arrives, and repairs the references between them at the end. */
public final class ClusterCopy {
    private static final ObjectType METADATA = Schema.builtin().type("io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta");
    private static final ObjectType POD = Schema.builtin().type("io.k8s.api.core.v1.Pod");
    private static final String INVALID = "objects with missing or invalid fields";

    private final Notes notes;
    private final CopiedObjects objects;
    private final Adaptations adaptations;
    /** The resource versions in the source, which decide between duplicates. */
    private final Map<Key, Long> versions = new HashMap<>();
    private final Map<String, Key> byUid = new HashMap<>();
    private final Map<Key, ObjectNode> registrations = new LinkedHashMap<>();

    public ClusterCopy(Notes notes, InstantSource clock, RandomGenerator random) {
        this.notes = notes;
        this.objects = new CopiedObjects(clock, random);
        this.adaptations = new Adaptations(notes, Timestamps.format(clock.instant()));
    }

    /** Adds an object of the source, or notes why it is left out. The object is modified. */
    public void add(ObjectNode object, String place) {
        Key key = new Key("", "", "");
        try {
            key = Key.of(object);
            notes.coverage().read(key.kind());
            if (!object.path("metadata").path("resourceVersion").asString("").isEmpty()) {
                notes.coverage().exported();
            }
            if (Exclusions.isRegenerated(Key.kindOf(object))) {
                notes.leftOut(Exclusions.REGENERATED, "");
            } else if (!key.isValid() || !object.hasNonNull("apiVersion")) {
                notes.lost(Notes.NOT_OBJECTS, place, key);
            } else {
                convert(object, place);
            }
        } catch (StatusException | JacksonException | IllegalArgumentException | ClassCastException e) {
            notes.lost(INVALID, place, key); // without the message, which may quote a confidential value
        }
    }

    private void convert(ObjectNode given, String place) {
        BuiltinKind kind = objects.builtin(Key.of(given).kind());
        ObjectNode object = kind == null
                ? given.set("metadata", JsonReader.read(given.withObjectProperty("metadata"), METADATA).object())
                : kind.convert(given);
        if (object == null) {
            notes.lost("objects of the unsupported version " + Key.kindOf(given).apiVersion(), place, Key.of(given));
            return;
        }
        if (kind != null) {
            setScope(object, kind.resource().namespaced());
        }
        Key key = Key.of(object);
        String exclusion = Exclusions.reason(key, object);
        if (RemoteServers.isRegistration(object)) {
            object.findParents("caBundle").forEach(parent -> parent.asObject().remove("caBundle"));
            // The last applied configuration repeats the bundles.
            Adaptations.annotations(object).remove("kubectl.kubernetes.io/last-applied-configuration");
            registrations.put(key, object);
        }
        if (!exclusion.isEmpty()) {
            notes.leftOut(exclusion, exclusion.equals(Exclusions.REGENERATED) ? "" : key.toString());
        } else if (!isComplete(key, object.path("spec"))) {
            notes.lost(INVALID, place, key);
        } else if (isNewest(key, object, place)) {
            requireUniqueUid(key, object.withObjectProperty("metadata"));
            if ((kind == null || key.kind().equals(SecretValues.KIND)) && SecretValues.replaceIn(object)) {
                notes.changed("Secrets have placeholders instead of their values and annotations", key);
            }
            adaptations.apply(key, object);
            objects.put(object);
        }
    }

    static void setScope(ObjectNode object, boolean namespaced) {
        ObjectNode metadata = object.withObjectProperty("metadata");
        if (!namespaced) {
            metadata.remove("namespace");
        } else if (metadata.path("namespace").stringValue("").isEmpty()) {
            metadata.put("namespace", "default");
        }
    }

    /** Stored objects need not pass today's validation, so only what controllers depend on is required. */
    private static boolean isComplete(Key key, JsonNode spec) {
        boolean hasTemplate = !spec.path("template").path("spec").path("containers").isEmpty();
        return switch (key.kind()) {
            case Key.POD -> !spec.path("containers").isEmpty();
            case Key.DEPLOYMENT, Key.REPLICA_SET, Key.STATEFUL_SET, Key.DAEMON_SET, Key.JOB -> hasTemplate
                    && selectsTemplate(spec);
            case Key.DEFINITION -> !spec.path("versions").isEmpty() && key.name()
                    .equals(spec.path("names").path("plural").asString("") + "." + spec.path("group").asString(""));
            default -> true;
        };
    }

    /** A controller whose selector misses its own pods would create them without end. */
    private static boolean selectsTemplate(JsonNode spec) {
        Map<String, String> labels = new HashMap<>();
        spec.path("template").path("metadata").path("labels")
                .forEachEntry((name, value) -> labels.put(name, value.asString("")));
        return LabelSelector.of(spec.get("selector")).matches(labels);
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
        new CustomKinds(objects, notes).resolve();
        removePodsWithoutNode();
        SortedMap<String, Integer> taken = new TreeMap<>();
        objects.forEach((key, value) -> taken.merge(key.kind(), 1, Integer::sum));
        new WorkloadRevisions(objects, notes).complete();
        new DanglingOwners(objects, notes).remove();
        new Placeholders(objects, notes).add();
        return new Copy(objects, notes.report(taken), notes.coverage().gaps(), List.copyOf(registrations.values()));
    }

    private void removePodsWithoutNode() {
        objects.ofKind(Key.POD).forEach((key, pod) -> {
            String node = pod.view(POD).at("spec").at("nodeName").text();
            if (!node.isEmpty() && !objects.has(new Key(Key.NODE, "", node))) {
                objects.remove(key);
                notes.lost("pods whose Node is missing; their controllers replace them", key.toString(), key);
            }
        });
    }
}
