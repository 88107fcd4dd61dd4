package io.myriad.api.codec.timestamp;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.MalformedException;
import io.myriad.api.codec.Varints;
import io.myriad.api.codec.WireReader;

/** Sets one field of an encoded protobuf message, and copies everything else as it is. */
final class FieldSplice {
    private FieldSplice() {}

    /**
     * Returns a copy of a message with a length-delimited field set to a value, adding the field if necessary. The
     * lengths of the enclosing messages are updated.
     *
     * @param message a message with its fields in ascending order, as encoders write them
     * @param path field numbers, outermost first; each selects the first occurrence
     * @throws MalformedException if an enclosing message is missing
     */
    static byte[] set(byte[] message, byte[] value, int... path) {
        int around = path.length - 1;
        int[] lengthOffsets = new int[around];
        int[] offsets = new int[around];
        int[] lengths = new int[around];
        int offset = 0;
        int length = message.length;
        for (int i = 0; i < around; i++) {
            WireReader wire = find(message, offset, length, path[i]);
            offset = wire.offset();
            length = wire.length();
            lengthOffsets[i] = wire.fieldOffset() + tagLength(path[i]);
            offsets[i] = offset;
            lengths[i] = length;
        }
        int number = path[around];
        int from = offset + length;
        int to = from;
        WireReader wire = new WireReader(message, offset, length);
        while (wire.next()) {
            if (wire.fieldNumber() >= number) {
                from = wire.fieldOffset();
                to = wire.fieldNumber() == number ? wire.end() : from;
                break;
            }
        }
        int growth = tagLength(number) + Varints.size(value.length) + value.length - (to - from);
        for (int i = around - 1; i >= 0; i--) {
            lengths[i] += growth;
            growth += Varints.size(lengths[i]) - (offsets[i] - lengthOffsets[i]);
        }
        ByteArraySink out = new ByteArraySink(message.length + growth);
        int copied = 0;
        for (int i = 0; i < around; i++) {
            out.write(message, copied, lengthOffsets[i] - copied);
            Varints.write(lengths[i], out);
            copied = offsets[i];
        }
        out.write(message, copied, from - copied);
        Varints.write(number << 3 | WireReader.LENGTH_DELIMITED, out);
        Varints.write(value.length, out);
        out.write(value, 0, value.length);
        out.write(message, to, message.length - to);
        return out.finish();
    }

    private static WireReader find(byte[] message, int offset, int length, int number) {
        WireReader wire = new WireReader(message, offset, length);
        while (wire.next()) {
            if (wire.fieldNumber() == number && wire.wireType() == WireReader.LENGTH_DELIMITED) {
                return wire;
            }
        }
        throw new MalformedException("missing field " + number);
    }

    private static int tagLength(int number) {
        return Varints.size((long) number << 3);
    }
}
