package io.myriad.apiserver.http.encoding;

import java.nio.charset.StandardCharsets;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.ByteSink;

/**
 * The envelope of protobuf messages of one kind, written around a message that is written in between: large ones are not
 * copied for it. Immutable.
 */
public final class OpenEnvelope {
    private static final byte[] MAGIC = {'k', '8', 's', 0};
    private static final int TYPE_META_FIELD = 1;
    private static final int API_VERSION_FIELD = 1;
    private static final int KIND_FIELD = 2;
    private static final int RAW_FIELD = 2;
    /** Content encoding and content type, which are empty. */
    private static final byte[] TAIL = {(byte) Protobuf.lengthDelimitedTag(3), 0,
            (byte) Protobuf.lengthDelimitedTag(4), 0};

    private final byte[] head;

    public OpenEnvelope(GroupVersionKind kind) {
        byte[] apiVersion = kind.apiVersion().getBytes(StandardCharsets.UTF_8);
        byte[] name = kind.kind().getBytes(StandardCharsets.UTF_8);
        ByteArraySink out = new ByteArraySink(64);
        out.write(MAGIC, 0, MAGIC.length);
        out.write(Protobuf.lengthDelimitedTag(TYPE_META_FIELD));
        Protobuf.varint(Protobuf.fieldSize(apiVersion.length) + Protobuf.fieldSize(name.length), out);
        Protobuf.field(API_VERSION_FIELD, apiVersion, out);
        Protobuf.field(KIND_FIELD, name, out);
        this.head = out.toByteArray();
    }

    /** How long a message is with the envelope. */
    public long size(long messageLength) {
        return head.length + Protobuf.fieldSize(messageLength) + TAIL.length;
    }

    /** Writes what comes before a message of this length. */
    public void begin(long messageLength, ByteSink out) {
        out.write(head, 0, head.length);
        out.write(Protobuf.lengthDelimitedTag(RAW_FIELD));
        Protobuf.varint(messageLength, out);
    }

    /** Writes what comes behind the message. */
    public void end(ByteSink out) {
        out.write(TAIL, 0, TAIL.length);
    }
}
