package io.myriad.apiserver.http.encoding;

import java.nio.charset.StandardCharsets;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.ByteSink;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.JsonScanner;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.codec.output.ProtobufToJson;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.StoredKind.Encoding;

/**
 * Encodes stored objects for responses. Stored bytes are reused where possible: protobuf is sent as it is, and JSON
 * is transcoded from it without decoding the object. Thread-safe.
 */
public final class ObjectEncoder {
    public static final String META_GROUP = "meta.k8s.io";
    public static final String PARTIAL = "PartialObjectMetadata";

    private static final byte[] METADATA = "metadata".getBytes(StandardCharsets.US_ASCII);

    private final ObjectType partialType;

    ObjectEncoder(Schema schema) {
        ObjectType type = schema.kind(new GroupVersionKind(META_GROUP, "v1", PARTIAL));
        if (type == null) {
            throw new IllegalStateException("missing from the schema tables: " + PARTIAL);
        }
        this.partialType = type;

    }

    public ObjectType partialType() {
        return partialType;
    }

    /**
     * Writes an object as JSON.
     *
     * @param typed whether {@code apiVersion} and {@code kind} are written; items of lists of built-in kinds have
     *     none
     */
    public void json(ServedResource resource, CachedObject object, boolean typed, ByteSink out) {
        boolean asStored = resource.form().servesStoredBytes();
        if (asStored && resource.form().encoding() == Encoding.PROTOBUF) {
            ProtobufToJson.transcode(object.bytes(), 0, object.size(), resource.type(),
                    typed ? resource.kind().apiVersion() : "", typed ? resource.kind().kind() : "", out);
        } else if (asStored && (typed || resource.custom())) {
            object.writeTo(0, object.size(), out);
        } else {
            ObjectNode tree = resource.form().decode(object);
            if (!typed && !resource.custom()) {
                tree.remove("kind");
                tree.remove("apiVersion");
            }
            write(tree, out);
        }
    }

    /** Returns a view that reads fields in place, for an object whose stored bytes are served. */
    ObjectView view(ServedResource resource, CachedObject object) {
        return resource.form().encoding() == Encoding.PROTOBUF
                ? ObjectView.of(object.bytes(), resource.type())
                : ObjectView.of(object.bytes());
    }

    /** Writes an object as PartialObjectMetadata in JSON. */
    public void partialJson(ServedResource resource, CachedObject object, String version, ByteSink out) {
        if (resource.form().encoding() == Encoding.PROTOBUF) {
            ProtobufToJson.transcode(object.bytes(), 0, object.size(), partialType, META_GROUP + "/" + version, PARTIAL,
                    out);
        } else if (resource.form().servesStoredBytes()) {
            byte[] bytes = object.bytes();
            long place = JsonScanner.find(bytes, 0, bytes.length, METADATA);
            text("{\"kind\":\"" + PARTIAL + "\",\"apiVersion\":\"" + META_GROUP + "/" + version + "\"", out);
            if (place >= 0) {
                text(",\"metadata\":", out);
                out.write(bytes, (int) (place >>> 32), (int) place);
            }
            out.write('}');
        } else {
            write(partial(resource.form().decode(object), version), out);
        }
    }

    /** Converts an object to PartialObjectMetadata. */
    public ObjectNode partial(ObjectNode object, String version) {
        ObjectNode tree = JsonNodes.FACTORY.objectNode();
        tree.put("kind", PARTIAL).put("apiVersion", META_GROUP + "/" + version);
        JsonNode metadata = object.get("metadata");
        if (metadata != null) {
            tree.set("metadata", metadata);
        }
        return tree;
    }

    /** Whether the protobuf message of a response is a part of the stored one, so that nothing is converted. */
    public static boolean copiesStoredMessage(ServedResource resource, OutputFormat format) {
        return format.view() == OutputFormat.View.METADATA
                ? resource.form().encoding() == Encoding.PROTOBUF
                : resource.form().servesStoredProtobuf();
    }

    /** Decodes an object, and encodes its served version or its PartialObjectMetadata as a protobuf message. */
    byte[] convert(ServedResource resource, CachedObject object, OutputFormat format) {
        ObjectNode served = resource.form().decode(object);
        return format.view() == OutputFormat.View.METADATA
                ? ProtobufWriter.write(partial(served, "v1"), partialType)
                : ProtobufWriter.write(served, resource.type());
    }

    /** Returns the object as protobuf, from which {@link StoredMessage#of} takes the message in this format. */
    public CachedObject asProtobuf(ServedResource resource, CachedObject object, OutputFormat format) {
        return copiesStoredMessage(resource, format)
                ? object
                : new CachedObject(object.namespace(), object.name(), convert(resource, object, format),
                        object.resourceVersion());
    }

    /** Returns the protobuf message of an object or of its PartialObjectMetadata, as the format requires. */
    byte[] message(ServedResource resource, CachedObject object, OutputFormat format) {
        return StoredMessage.of(format).bytes(asProtobuf(resource, object, format));
    }

    /** Encodes a tree as protobuf, wrapped in the {@code runtime.Unknown} envelope. */
    static byte[] envelope(GroupVersionKind kind, ObjectType type, ObjectNode object) {
        return Envelope.wrap(kind.apiVersion(), kind.kind(), ProtobufWriter.write(object, type));
    }

    public static void write(JsonNode tree, ByteSink out) {
        byte[] json = JsonWriter.write(tree);
        out.write(json, 0, json.length);
    }

    public static void text(String text, ByteSink out) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.write(bytes, 0, bytes.length);
    }
}
