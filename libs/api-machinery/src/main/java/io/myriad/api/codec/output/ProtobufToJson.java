package io.myriad.api.codec.output;

import java.util.Objects;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.ByteSink;
import io.myriad.api.codec.JsonText;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.tree.JsonNodes;

/**
 * Transcodes a protobuf message to JSON in a single pass, without an intermediate tree or allocations per field. The
 * result equals that of {@link ProtobufReader} and {@link JsonWriter}, except that embedded raw JSON keeps the spelling
 * of its numbers and strings, as in upstream.
 *
 * <p>For <b>non-canonical messages</b> (fields out of order, repeated singular fields, unsorted maps, groups, wrong
 * wire types, excessive depth) the output is rolled back and the slower {@link ProtobufReader} is used. Upstream's
 * encoders never write such messages.
 */
public final class ProtobufToJson {
    private static final byte[] KIND_KEY = {',', '"', 'k', 'i', 'n', 'd', '"', ':'};
    private static final byte[] API_VERSION_KEY = {',', '"', 'a', 'p', 'i', 'V', 'e', 'r', 's', 'i', 'o', 'n', '"',
            ':'};
    /** Maximum size of a scratch buffer that is kept for reuse. */
    private static final int MAX_KEPT_SCRATCH_BYTES = 1 << 20;
    private static final int FIRST_SCRATCH_BYTES = 16 << 10;
    private static final ThreadLocal<ByteArraySink> SCRATCH = ThreadLocal
            .withInitial(() -> new ByteArraySink(FIRST_SCRATCH_BYTES));

    private ProtobufToJson() {}

    /**
     * Writes the message as a JSON object.
     *
     * @param apiVersion added to the object; empty to omit it, as for list items
     * @param kind added to the object; empty to omit it
     * @param out receives the whole object, or nothing on failure
     * @throws MalformedException if the bytes are not a valid message of the type
     */
    public static void transcode(byte[] message, int offset, int length, ObjectType type, String apiVersion,
            String kind,
            ByteSink out) {
        if (out instanceof ByteArraySink array) {
            write(message, offset, length, type, apiVersion, kind, array);
            return;
        }
        ByteArraySink scratch = SCRATCH.get();
        scratch.size(0);
        write(message, offset, length, type, apiVersion, kind, scratch);
        out.write(scratch.array(), 0, scratch.size());
        if (scratch.array().length > MAX_KEPT_SCRATCH_BYTES) {
            SCRATCH.remove();
        }
    }

    private static void write(byte[] message, int offset, int length, ObjectType type, String apiVersion, String kind,
            ByteArraySink out) {
        Objects.checkFromIndexSize(offset, length, message.length);
        int start = out.size();
        try {
            if (!writeCanonical(message, offset, length, type, apiVersion, kind, out)) {
                out.size(start);
                writeViaTree(message, offset, length, type, apiVersion, kind, out);
            }
        } catch (RuntimeException e) {
            out.size(start);
            throw e;
        }
    }

    /** Tries the fast path. Returns false if the message is not canonical; the output must then be discarded. */
    private static boolean writeCanonical(byte[] message, int offset, int length, ObjectType type, String apiVersion,
            String kind, ByteArraySink out) {
        int start = out.size();
        try {
            head(apiVersion, kind, out);
            MessageTranscoder transcoder = new MessageTranscoder(message, out);
            transcoder.members(type.layout(), offset, offset + length, 0);
            transcoder.close(start, '{', '}');
            return true;
        } catch (CanonicalWireReader.NonCanonicalException e) {
            return false;
        }
    }

    private static void writeViaTree(byte[] message, int offset, int length, ObjectType type, String apiVersion,
            String kind, ByteArraySink out) {
        ObjectNode object = JsonNodes.FACTORY.objectNode();
        if (!kind.isEmpty()) {
            object.put("kind", kind);
        }
        if (!apiVersion.isEmpty()) {
            object.put("apiVersion", apiVersion);
        }
        object.setAll(ProtobufReader.read(message, offset, length, type));
        JsonWriter.writeNode(object, out, 0);
    }

    private static void head(String apiVersion, String kind, ByteArraySink out) {
        if (!kind.isEmpty()) {
            out.write(KIND_KEY, 0, KIND_KEY.length);
            JsonText.writeString(kind, out);
        }
        if (!apiVersion.isEmpty()) {
            out.write(API_VERSION_KEY, 0, API_VERSION_KEY.length);
            JsonText.writeString(apiVersion, out);
        }
    }
}
