package io.myriad.api.codec;

/**
 * The envelope of stored and transmitted protobuf objects: the magic bytes {@code k8s\0}, then a
 * {@code runtime.Unknown} message with the type metadata and the encoded object.
 *
 * @param apiVersion the object's {@code apiVersion}, or empty
 * @param kind the object's kind, or empty
 * @param offset the offset of the object's message in the parsed array
 * @param length its length in bytes
 */
public record Envelope(String apiVersion, String kind, int offset, int length) {
    static final int MAGIC_BYTES = 4;
    static final int TYPE_META = 1;
    static final int RAW = 2;
    private static final int CONTENT_ENCODING = 3;
    private static final int CONTENT_TYPE = 4;
    private static final int TYPE_META_API_VERSION = 1;
    private static final int TYPE_META_KIND = 2;

    /** Whether the bytes start with the envelope's magic prefix. */
    public static boolean isEnvelope(byte[] data) {
        return data.length >= MAGIC_BYTES && data[0] == 'k' && data[1] == '8' && data[2] == 's' && data[3] == 0;
    }

    /** Wraps a protobuf message in an envelope. */
    public static byte[] wrap(String apiVersion, String kind, byte[] message) {
        return wrap(apiVersion, kind, message, 0, message.length);
    }

    /** Wraps the protobuf message in a range of an array in an envelope. */
    public static byte[] wrap(String apiVersion, String kind, byte[] data, int offset, int length) {
        int typeMeta = fieldBytes(apiVersion.length()) + fieldBytes(kind.length());
        ReverseBuffer out = new ReverseBuffer(
                MAGIC_BYTES + fieldBytes(typeMeta) + fieldBytes(length) + 2 * fieldBytes(0));
        out.lengthAndTag(out.size(), CONTENT_TYPE);
        out.lengthAndTag(out.size(), CONTENT_ENCODING);
        int end = out.size();
        out.raw(data, offset, length);
        out.lengthAndTag(end, RAW);
        int typeMetaEnd = out.size();
        end = out.size();
        out.text(kind);
        out.lengthAndTag(end, TYPE_META_KIND);
        end = out.size();
        out.text(apiVersion);
        out.lengthAndTag(end, TYPE_META_API_VERSION);
        out.lengthAndTag(typeMetaEnd, TYPE_META);
        out.raw(new byte[]{'k', '8', 's', 0});
        return out.finish();
    }

    /**
     * Returns the offset of the message in an envelope that may be truncated after that point.
     *
     * @throws MalformedException unless the type and the message are its first two fields, as servers write them
     */
    public static int messageOffset(byte[] head) {
        WireReader type = isEnvelope(head)
                ? new WireReader(head, MAGIC_BYTES, head.length - MAGIC_BYTES)
                : new WireReader(head, 0, 0);
        if (type.next() && type.fieldNumber() == TYPE_META) {
            int tag = type.offset() + type.length();
            if (tag < head.length && head[tag] == (RAW << 3 | WireReader.LENGTH_DELIMITED)) {
                for (int at = tag + 1; at < head.length; at++) {
                    if (head[at] >= 0) { // the last byte of the length
                        return at + 1;
                    }
                }
            }
        }
        throw new MalformedException("envelope does not begin with a type and a message");
    }

    private static int fieldBytes(int length) {
        return 1 + Varints.size(length) + length;
    }

    /**
     * Parses the envelope without copying the message in it.
     *
     * @throws MalformedException if the envelope is missing or invalid
     */
    public static Envelope parse(byte[] data) {
        return parse(data, 0, data.length);
    }

    /** Parses the envelope in a range of an array; see {@link #parse(byte[])}. */
    public static Envelope parse(byte[] data, int offset, int length) {
        if (length < MAGIC_BYTES || data[offset] != 'k' || data[offset + 1] != '8' || data[offset + 2] != 's'
                || data[offset + 3] != 0) {
            throw new MalformedException("provided data does not appear to be a protobuf message, expected prefix k8s");
        }
        String apiVersion = "";
        String kind = "";
        int from = offset + length;
        int size = 0;
        WireReader unknown = new WireReader(data, offset + MAGIC_BYTES, length - MAGIC_BYTES);
        while (unknown.next()) {
            if (unknown.fieldNumber() == RAW) {
                unknown.require(WireReader.LENGTH_DELIMITED);
                from = unknown.offset();
                size = unknown.length();
            } else if (unknown.fieldNumber() == TYPE_META) {
                unknown.require(WireReader.LENGTH_DELIMITED);
                WireReader typeMeta = new WireReader(data, unknown.offset(), unknown.length());
                while (typeMeta.next()) {
                    if (typeMeta.fieldNumber() == TYPE_META_API_VERSION) {
                        typeMeta.require(WireReader.LENGTH_DELIMITED);
                        apiVersion = text(data, typeMeta);
                    } else if (typeMeta.fieldNumber() == TYPE_META_KIND) {
                        typeMeta.require(WireReader.LENGTH_DELIMITED);
                        kind = text(data, typeMeta);
                    }
                }
            }
        }
        return new Envelope(apiVersion, kind, from, size);
    }

    private static String text(byte[] data, WireReader at) {
        return JsonText.decode(data, at.offset(), at.length());
    }
}
