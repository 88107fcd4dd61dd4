package io.myriad.api.codec;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Sets {@code metadata.resourceVersion} in encoded objects without decoding them. In protobuf this changes the length
 * of the metadata, and possibly the size of its length prefix, so the message is copied in pieces:
 *
 * <pre>
 * metadata tag, length | earlier metadata fields | resourceVersion | later metadata fields | all other fields
 * </pre>
 */
public final class ResourceVersionSplice {
    private ResourceVersionSplice() {}

    /**
     * A copy of the protobuf message in {@code data[offset, offset + length)} with this resource version; 0 unsets it.
     * The result starts with the metadata, which is added if the message has none.
     */
    public static byte[] protobuf(byte[] data, int offset, int length, long resourceVersion) {
        int end = offset + length;
        int metadataField = offset;
        int metadataFrom = offset;
        int metadataTo = offset;
        WireReader message = new WireReader(data, offset, length);
        while (message.next()) {
            if (message.fieldNumber() == ObjectBytes.METADATA && message.wireType() == WireReader.LENGTH_DELIMITED) {
                metadataField = message.fieldOffset();
                metadataFrom = message.offset();
                metadataTo = message.end();
                break;
            }
        }
        int fieldFrom = metadataTo;
        int fieldTo = metadataTo;
        WireReader metadata = new WireReader(data, metadataFrom, metadataTo - metadataFrom);
        while (metadata.next()) {
            if (metadata.fieldNumber() == ObjectBytes.RESOURCE_VERSION) {
                fieldFrom = metadata.fieldOffset();
                fieldTo = metadata.end();
            } else if (metadata.fieldNumber() > ObjectBytes.RESOURCE_VERSION && fieldFrom == metadataTo) {
                fieldFrom = metadata.fieldOffset();
                fieldTo = fieldFrom;
            }
        }
        int digits = decimalDigits(resourceVersion);
        int metadataLength = metadataTo - metadataFrom - (fieldTo - fieldFrom) + 2 + digits;
        byte[] out = new byte[metadataField - offset + 1 + Varints.size(metadataLength) + metadataLength
                + end - metadataTo];
        int at = 0;
        out[at++] = ObjectBytes.METADATA << 3 | WireReader.LENGTH_DELIMITED;
        at = Varints.put(out, at, metadataLength);
        at = copy(data, metadataFrom, fieldFrom, out, at);
        out[at++] = ObjectBytes.RESOURCE_VERSION << 3 | WireReader.LENGTH_DELIMITED;
        out[at++] = (byte) digits;
        at = decimal(resourceVersion, digits, out, at);
        at = copy(data, fieldTo, metadataTo, out, at);
        at = copy(data, offset, metadataField, out, at);
        copy(data, metadataTo, end, out, at);
        return out;
    }

    static byte[] json(ObjectBytes object, byte[] name, long resourceVersion) {
        byte[] data = object.bytes();
        int metadataOffset = object.metadataOffset();
        int metadataLength = object.metadataLength();
        if (metadataLength < 2 || data[metadataOffset] != '{') {
            throw new MalformedException("object has no metadata");
        }
        byte[] quoted = ('"' + (resourceVersion == 0 ? "" : Long.toString(resourceVersion)) + '"')
                .getBytes(StandardCharsets.US_ASCII);
        long place = JsonScanner.find(data, metadataOffset, metadataLength, name);
        if (place >= 0) {
            int from = (int) (place >>> 32);
            return replace(data, from, from + (int) place, quoted);
        }
        boolean empty = true;
        for (int i = metadataOffset + 1; i < metadataOffset + metadataLength - 1; i++) {
            empty &= data[i] <= ' ';
        }
        byte[] member = new byte[name.length + 3 + quoted.length + (empty ? 0 : 1)];
        member[0] = '"';
        int at = copy(name, 0, name.length, member, 1);
        member[at] = '"';
        member[at + 1] = ':';
        at = copy(quoted, 0, quoted.length, member, at + 2);
        if (!empty) {
            member[at] = ',';
        }
        return replace(data, metadataOffset + 1, metadataOffset + 1, member);
    }

    private static byte[] replace(byte[] data, int from, int to, byte[] content) {
        byte[] out = Arrays.copyOf(data, data.length - (to - from) + content.length);
        int at = copy(content, 0, content.length, out, from);
        copy(data, to, data.length, out, at);
        return out;
    }

    private static int copy(byte[] source, int from, int to, byte[] into, int at) {
        System.arraycopy(source, from, into, at, to - from);
        return at + to - from;
    }

    /** Returns the number of decimal digits; 0 for the value 0, which means "not set". */
    private static int decimalDigits(long value) {
        if (value < 0) {
            throw new IllegalArgumentException("resource version " + value);
        }
        int digits = 0;
        for (long rest = value; rest > 0; rest /= 10) {
            digits++;
        }
        return digits;
    }

    private static int decimal(long value, int digits, byte[] into, int offset) {
        long rest = value;
        for (int i = digits - 1; i >= 0; i--) {
            into[offset + i] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        return offset + digits;
    }
}
