package io.myriad.apiserver.registry;

import java.util.List;
import java.util.function.Supplier;

import com.google.common.collect.Iterables;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.apply.EmptyCollections;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.registry.conversion.Conversion;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.StoredKind.Encoding;

/**
 * The stored form of a resource's objects, and the conversion between stored bytes and the served version. Immutable
 * and thread-safe.
 */
public final class ObjectForm {
    private static final String MANAGED_FIELDS = "managedFields";
    private static final String SPEC = "spec";

    private final Encoding encoding;
    private final GroupVersionKind storedKind;
    private final @Nullable ObjectType storedType;
    private final GroupVersionKind servedKind;
    private final @Nullable Conversion conversion;
    private final boolean lazyDecoding;

    /**
     * @param encoding the storage encoding
     * @param storedKind the storage version
     * @param storedType the type of the storage version; null for kinds stored as JSON
     * @param servedKind the served version
     * @param conversion converts between the two; null if only {@code apiVersion} and {@code kind} differ
     */
    public ObjectForm(Encoding encoding, GroupVersionKind storedKind, @Nullable ObjectType storedType,
            GroupVersionKind servedKind, @Nullable Conversion conversion) {
        this(encoding, storedKind, storedType, servedKind, conversion, conversion == null);
    }

    private ObjectForm(Encoding encoding, GroupVersionKind storedKind, @Nullable ObjectType storedType,
            GroupVersionKind servedKind, @Nullable Conversion conversion, boolean lazyDecoding) {
        if (encoding == Encoding.PROTOBUF && storedType == null) {
            throw new IllegalArgumentException("protobuf requires a type: " + storedKind);
        }
        this.encoding = encoding;
        this.storedKind = storedKind;
        this.storedType = storedType;
        this.servedKind = servedKind;
        this.conversion = conversion;
        this.lazyDecoding = lazyDecoding;
    }

    public Encoding encoding() {
        return encoding;
    }

    /** Returns the conversion between the stored and the served version, or null if they have the same fields. */
    public @Nullable Conversion conversion() {
        return conversion;
    }

    /** Whether decoding makes remote calls, as with a conversion webhook. */
    public boolean convertingBlocks() {
        return conversion != null && conversion.blocks();
    }

    /** Returns the version in which objects are stored. */
    public GroupVersionKind storedKind() {
        return storedKind;
    }

    /** Returns the version in which objects are served. */
    public GroupVersionKind servedKind() {
        return servedKind;
    }

    /** Whether the stored bytes can be served without conversion, apart from {@code apiVersion} and {@code kind}. */
    public boolean servesStoredBytes() {
        return conversion == null && (encoding == Encoding.PROTOBUF || storedKind.equals(servedKind));
    }

    /** Whether the stored bytes are the served protobuf message. Some built-in kinds are stored as JSON. */
    public boolean servesStoredProtobuf() {
        return encoding == Encoding.PROTOBUF && conversion == null;
    }

    /** Prepares for decoding many objects. May block. */
    public void prepare(List<CachedObject> objects) {
        if (conversion != null && conversion.blocks() && objects.size() > 1) {
            conversion.prepare(Iterables.transform(objects, object -> JsonReader.read(object.bytes(), null).object()));
        }
    }

    /** Decodes the object to a new tree in the served version, with {@code apiVersion} and {@code kind}. */
    public ObjectNode decode(CachedObject object) {
        return decode(object.bytes(), false);
    }

    /** Like {@link #decode}, for requests that access few fields: the other parts of the tree stay encoded. */
    public ObjectNode decodeLazily(CachedObject object) {
        return decodeLazily(object.bytes());
    }

    ObjectNode decodeLazily(byte[] stored) {
        return decode(stored, lazyDecoding);
    }

    /** Returns a form that always decodes whole objects: the reference with which lazy decoding is compared. */
    ObjectForm withoutLazyDecoding() {
        return new ObjectForm(encoding, storedKind, storedType, servedKind, conversion, false);
    }

    private ObjectNode decode(byte[] bytes, boolean lazily) {
        ObjectNode stored;
        if (encoding != Encoding.PROTOBUF || storedType == null) {
            stored = JsonReader.read(bytes, null).object();
        } else if (lazily) {
            stored = ProtobufReader.readLazily(bytes, 0, bytes.length, storedType);
        } else {
            stored = ProtobufReader.read(bytes, 0, bytes.length, storedType);
        }
        ObjectNode served = conversion == null ? stored : conversion.read(stored);
        return withKind(served, servedKind);
    }

    /** Converts a tree in the served version to the storage version and encodes it. */
    public byte[] encode(ObjectNode served) {
        ObjectNode stored = conversion == null ? served : conversion.toStored(served.deepCopy());
        if (encoding == Encoding.PROTOBUF && storedType != null) {
            return ProtobufWriter.write(stored, storedType);
        }
        return JsonWriter.write(withKind(stored, storedKind));
    }

    /**
     * Normalizes a tree as a round trip through storage would, so that equal objects have equal trees. The resource
     * version and the managed fields, which are large and already normalized, are carried over.
     *
     * @param old the stored object, or null; if the tree shares its spec node, the spec is copied without a round trip
     */
    ObjectNode canonical(ObjectNode served, @Nullable ObjectNode old) {
        if (encoding == Encoding.JSON) {
            return served;
        }
        JsonNode spec = served.get(SPEC);
        if (conversion == null && old != null && spec != null && spec == old.get(SPEC)) {
            served.putObject(SPEC); // placeholder that preserves the field order
            ObjectNode canonical = canonical(served, null);
            canonical.set(SPEC, spec.deepCopy());
            return canonical;
        }
        JsonNode managed = served.path("metadata") instanceof ObjectNode metadata
                ? metadata.remove(MANAGED_FIELDS)
                : null;
        ObjectNode canonical = decodeLazily(encode(served));
        if (managed != null && !managed.isEmpty() && canonical.path("metadata") instanceof ObjectNode metadata) {
            metadata.set(MANAGED_FIELDS, managed);
        }
        return canonical;
    }

    /**
     * Returns a source of copies of a tree. If possible they are lazy, so that the parts that equal a stored object's
     * are compared and encoded as bytes.
     */
    Supplier<ObjectNode> copies(ObjectNode served, ObjectType servedType) {
        if (encoding == Encoding.JSON || !lazyDecoding || EmptyCollections.occurIn(served, servedType)) {
            return served::deepCopy;
        }
        byte[] encoded = encode(served);
        return () -> decodeLazily(encoded);
    }

    /** Converts a tree from another form's served version to this one's. The argument may be modified. */
    ObjectNode convert(ObjectNode object, ObjectForm from) {
        ObjectNode stored = from.conversion == null ? object : from.conversion.toStored(object);
        return withKind(conversion == null ? stored : conversion.toServed(stored), servedKind);
    }

    /** Encodes a tree for storage, without its resource version. The tree is not modified. */
    public byte[] encodeWithoutVersion(ObjectNode served) {
        JsonNode metadata = served.get("metadata");
        if (!(metadata instanceof ObjectNode present) || !present.has("resourceVersion")) {
            return encode(served);
        }
        JsonNode version = present.remove("resourceVersion");
        byte[] bytes = encode(served);
        present.set("resourceVersion", version);
        return bytes;
    }

    /** Returns a tree with {@code kind} and {@code apiVersion} first, in the order in which Go serializes them. */
    static ObjectNode withKind(ObjectNode object, GroupVersionKind kind) {
        ObjectNode result = JsonNodes.FACTORY.objectNode();
        result.put("kind", kind.kind());
        result.put("apiVersion", kind.apiVersion());
        object.forEachEntry((name, value) -> {
            if (!name.equals("kind") && !name.equals("apiVersion")) {
                result.set(name, value);
            }
        });
        return result;
    }
}
