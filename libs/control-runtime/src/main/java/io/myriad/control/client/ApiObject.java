package io.myriad.control.client;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.MalformedException;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;

/**
 * An API object in the server's encoding, protobuf or JSON. Metadata is read directly from the bytes; {@link #tree}
 * decodes the whole object. Bytes and tree are shared and must not be modified. An instance retains only its bytes
 * until the tree is requested, and {@link #snapshot} drops the tree again. Only one thread may request the tree;
 * everything else is thread-safe.
 */
public final class ApiObject {
    private static final ObjectType MANAGED_FIELDS = Schema.builtin()
            .type("io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry");

    private @Nullable ObjectBytes bytes;
    private @Nullable ObjectNode tree;

    private ApiObject(@Nullable ObjectBytes bytes, @Nullable ObjectNode tree) {
        this.bytes = bytes;
        this.tree = tree;
    }

    /** Wraps a decoded tree. */
    public static ApiObject of(ObjectNode tree) {
        return new ApiObject(null, tree);
    }

    /** Wraps an encoded object: protobuf in its envelope, or JSON. The array is not copied. */
    public static ApiObject of(byte[] data) {
        return new ApiObject(ObjectBytes.of(data), null);
    }

    /** Returns the encoded form, from which single fields can be read. */
    public ObjectBytes bytes() {
        ObjectBytes known = bytes;
        if (known == null) {
            known = ObjectBytes.of(JsonWriter.write(tree()));
            bytes = known;
        }
        return known;
    }

    /** Returns a view that decodes only the fields that are read. */
    public ObjectView view() {
        ObjectBytes known = bytes();
        return known.isJson() ? ObjectView.of(known.bytes()) : known.view(typeOf(Envelope.parse(known.bytes())));
    }

    /** Returns this object without its decoded tree, for caching. */
    public ApiObject snapshot() {
        return new ApiObject(bytes(), null);
    }

    /** Returns the shared tree, which is decoded on the first call. */
    public ObjectNode tree() {
        ObjectNode known = tree;
        if (known == null) {
            known = decode(bytes());
            tree = known;
        }
        return known;
    }

    /** Returns a mutable copy of the tree whose parts are decoded on first access. */
    ObjectNode lazyCopy() {
        return bytes().isJson() ? copy() : decode(bytes(), null, true);
    }

    /** Returns a mutable copy of the tree. */
    public ObjectNode copy() {
        ObjectBytes known = bytes;
        return known == null ? tree().deepCopy() : decode(known);
    }

    /**
     * Returns a mutable copy without {@code managedFields}, which is as large as the rest and only the API server uses.
     */
    public ObjectNode content() {
        ObjectBytes known = bytes;
        if (known != null && !known.isJson()) {
            return decode(known, MANAGED_FIELDS, false);
        }
        ObjectNode content = copy();
        if (content.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove("managedFields");
        }
        return content;
    }

    private static ObjectNode decode(ObjectBytes bytes) {
        return bytes.isJson() ? Json.read(bytes.bytes()) : decode(bytes, null, false);
    }

    private static ObjectNode decode(ObjectBytes bytes, @Nullable ObjectType leftOut, boolean lazily) {
        try {
            Envelope envelope = Envelope.parse(bytes.bytes());
            ObjectType type = typeOf(envelope);
            ObjectNode tree = lazily
                    ? ProtobufReader.readLazily(bytes.bytes(), envelope.offset(), envelope.length(), type)
                    : ProtobufReader.read(bytes.bytes(), envelope.offset(), envelope.length(), type,
                            leftOut);
            return tree.put("apiVersion", envelope.apiVersion()).put("kind", envelope.kind());
        } catch (MalformedException e) {
            throw new TransportException("invalid protobuf: " + e.getMessage(), true, null);
        }
    }

    private static ObjectType typeOf(Envelope envelope) {
        ObjectType type = Schema.builtin().kind(GroupVersionKind.of(envelope.apiVersion(), envelope.kind()));
        if (type == null) {
            throw new TransportException("unknown protobuf kind " + envelope.kind(), true, null);
        }
        return type;
    }

    public String apiVersion() {
        ObjectNode known = tree;
        return known != null ? known.path("apiVersion").asString("") : bytes().apiVersion();
    }

    public String kind() {
        ObjectNode known = tree;
        return known != null ? known.path("kind").asString("") : bytes().kind();
    }

    public String namespace() {
        ObjectNode known = tree;
        return known != null ? known.path("metadata").path("namespace").asString("") : bytes().namespace();
    }

    public String name() {
        ObjectNode known = tree;
        return known != null ? known.path("metadata").path("name").asString("") : bytes().name();
    }

    public String uid() {
        ObjectNode known = tree;
        return known != null ? known.path("metadata").path("uid").asString("") : bytes().uid();
    }

    public String resourceVersion() {
        ObjectNode known = tree;
        return known != null
                ? known.path("metadata").path("resourceVersion").asString("")
                : bytes().resourceVersion();
    }

    /** Returns an immutable map of the labels. */
    public Map<String, String> labels() {
        return bytes().labels();
    }

    /** Returns an immutable map of the annotations. */
    public Map<String, String> annotations() {
        Map<String, String> annotations = new LinkedHashMap<>();
        bytes().annotations(annotations::put);
        return Map.copyOf(annotations);
    }

    public List<String> finalizers() {
        List<String> finalizers = new ArrayList<>(2);
        bytes().finalizers(finalizers::add);
        return List.copyOf(finalizers);
    }

    public List<ObjectBytes.OwnerReference> ownerReferences() {
        return bytes().ownerReferences();
    }

    @Override
    public String toString() {
        return kind() + " " + (namespace().isEmpty() ? "" : namespace() + "/") + name();
    }
}
