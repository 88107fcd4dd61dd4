package io.myriad.importer.copy;

import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.api.value.Uuids;
import io.myriad.model.simulation.Imported;

/** The objects of the copy. They are kept as the store's values, which need a tenth of the memory of trees. */
public final class CopiedObjects {
    private final Map<String, BuiltinKind> builtin;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final SortedMap<String, Map<Key, ObjectBytes>> byKind = new TreeMap<>();

    CopiedObjects(InstantSource clock, RandomGenerator random) {
        this(BuiltinKind.all(clock), clock, random);
    }

    private CopiedObjects(Map<String, BuiltinKind> builtin, InstantSource clock, RandomGenerator random) {
        this.builtin = builtin;
        this.clock = clock;
        this.random = random;
    }

    /** Returns an independent copy. It is cheap, since both share the encoded objects. */
    public CopiedObjects fork() {
        CopiedObjects fork = new CopiedObjects(builtin, clock, random);
        byKind.keySet().forEach(kind -> fork.byKind.put(kind, ofKind(kind)));
        return fork;
    }

    @Nullable
    BuiltinKind builtin(String kind) {
        return builtin.get(kind);
    }

    public List<String> kinds() {
        return List.copyOf(byKind.keySet());
    }

    /** Returns the objects of a kind. Later changes do not affect the result. */
    public Map<Key, ObjectBytes> ofKind(String kind) {
        return new LinkedHashMap<>(byKind.getOrDefault(kind, Map.of()));
    }

    void forEach(BiConsumer<Key, ObjectBytes> visitor) {
        kinds().forEach(kind -> ofKind(kind).forEach(visitor));
    }

    /** Decodes each object of a kind. Changes of a tree take effect only with {@link #put}. */
    public void forEachTree(String kind, BiConsumer<Key, ObjectNode> visitor) {
        ofKind(kind).keySet().forEach(key -> visitor.accept(key, tree(key)));
    }

    /** Visits each object of a built-in kind without decoding it. */
    void forEachView(String kind, BiConsumer<Key, ObjectView> visitor) {
        ObjectType type = Objects.requireNonNull(builtin(kind)).resource().type();
        ofKind(kind).forEach((key, value) -> visitor.accept(key, value.view(type)));
    }

    public @Nullable ObjectBytes get(Key key) {
        return byKind.getOrDefault(key.kind(), Map.of()).get(key);
    }

    public boolean has(Key key) {
        return get(key) != null;
    }

    /** Decodes an existing object. */
    public ObjectNode tree(Key key) {
        ObjectBytes value = Objects.requireNonNull(get(key));
        BuiltinKind kind = builtin(key.kind());
        return kind == null ? JsonReader.read(value.bytes(), null).object() : kind.decode(value);
    }

    /** Adds or replaces an object, and completes the metadata that the API server sets on creation. */
    public void put(ObjectNode object) {
        Key key = Key.of(object);
        BuiltinKind kind = builtin(key.kind());
        ObjectNode metadata = object.withObjectProperty("metadata").remove(List.of("resourceVersion", "selfLink"));
        if (metadata.path("uid").stringValue("").isEmpty()) {
            metadata.put("uid", Uuids.next(random));
        }
        if (!metadata.hasNonNull("creationTimestamp")) {
            metadata.put("creationTimestamp", Timestamps.format(clock.instant()));
        }
        if (metadata.path("generation").asLong(0) == 0 && (kind == null || kind.strategy().tracksGeneration())) {
            metadata.put("generation", 1);
        }
        ObjectBytes value = kind == null ? ObjectBytes.of(JsonWriter.write(object)) : kind.encode(object);
        byKind.computeIfAbsent(key.kind(), first -> new LinkedHashMap<>()).put(key, value);
    }

    public void edit(Key key, Consumer<ObjectNode> change) {
        ObjectNode object = tree(key);
        change.accept(object);
        put(object);
    }

    public void remove(Key key) {
        byKind.computeIfPresent(key.kind(), (kind, objects) -> {
            objects.remove(key);
            return objects.isEmpty() ? null : objects;
        });
    }

    /** Returns a new object of a built-in kind, labelled as a placeholder. It is not added. */
    public ObjectNode placeholder(Key key) {
        GroupVersionKind kind = Objects.requireNonNull(builtin(key.kind())).resource().kind();
        ObjectNode object = JsonNodes.FACTORY.objectNode().put("apiVersion", kind.apiVersion())
                .put("kind", kind.kind());
        object.putObject("metadata").put("namespace", key.namespace()).put("name", key.name()).putObject("labels")
                .put(Imported.PLACEHOLDER_LABEL, "true");
        return object;
    }
}
