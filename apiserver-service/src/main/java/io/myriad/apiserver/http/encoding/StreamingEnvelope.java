package io.myriad.apiserver.http.encoding;

import java.nio.charset.StandardCharsets;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.ByteSink;
import io.myriad.api.codec.Protobuf;
import io.myriad.api.codec.Varints;

/**
 * The protobuf envelope ({@code runtime.Unknown}) of one kind, written before and after a message so that large
 * messages are not copied. Immutable.
 */
public final class StreamingEnvelope {
    private static final byte[] MAGIC = {'k', '8', 's', 0};
    private static final int TYPE_META_FIELD = 1;
    private static final int API_VERSION_FIELD = 1;
    private static final int KIND_FIELD = 2;
    private static final int RAW_FIELD = 2;
    /** The empty contentEncoding and contentType fields. */
    private static final byte[] TAIL = {(byte) Protobuf.lengthDelimitedTag(3), 0,
            (byte) Protobuf.lengthDelimitedTag(4), 0};

    private final byte[] head;

    public StreamingEnvelope(GroupVersionKind kind) {
        byte[] apiVersion = kind.apiVersion().getBytes(StandardCharsets.UTF_8);
        byte[] name = kind.kind().getBytes(StandardCharsets.UTF_8);
        ByteArraySink out = new ByteArraySink(64);
        out.write(MAGIC, 0, MAGIC.length);
        out.write(Protobuf.lengthDelimitedTag(TYPE_META_FIELD));
        Varints.write(Protobuf.fieldSize(apiVersion.length) + Protobuf.fieldSize(name.length), out);
        Protobuf.field(API_VERSION_FIELD, apiVersion, out);
        Protobuf.field(KIND_FIELD, name, out);
        this.head = out.toByteArray();
    }

    /** Returns the size of a message including the envelope. */
    public long size(long messageLength) {
        return head.length + Protobuf.fieldSize(messageLength) + TAIL.length;
    }

    /** Writes the part of the envelope before a message of this length. */
    public void begin(long messageLength, ByteSink out) {
        out.write(head, 0, head.length);
        out.write(Protobuf.lengthDelimitedTag(RAW_FIELD));
        Varints.write(messageLength, out);
    }

    /** Writes the part of the envelope after the message. */
    public void end(ByteSink out) {
        out.write(TAIL, 0, TAIL.length);
    }
}
