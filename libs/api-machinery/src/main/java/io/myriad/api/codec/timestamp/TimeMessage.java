package io.myriad.api.codec.timestamp;

import io.myriad.api.codec.ReverseBuffer;
import io.myriad.api.codec.WireReader;

/** The protobuf message of a {@code Time} or {@code MicroTime}. */
record TimeMessage(long seconds, int nanos) {
    static TimeMessage read(byte[] data, int offset, int length) {
        long seconds = 0;
        long nanos = 0;
        WireReader wire = new WireReader(data, offset, length);
        while (wire.next()) {
            if (wire.fieldNumber() == 1) {
                seconds = wire.varint();
            } else {
                nanos = wire.varint();
            }
        }
        return new TimeMessage(seconds, (int) nanos);
    }

    byte[] encoded() {
        ReverseBuffer out = new ReverseBuffer(16);
        out.varint(nanos);
        out.tag(2, WireReader.VARINT);
        out.varint(seconds);
        out.tag(1, WireReader.VARINT);
        return out.finish();
    }

    /** Overwrites an encoded time in place; returns false if the encoded lengths differ. */
    boolean replace(byte[] data, int offset, int length) {
        byte[] encoded = encoded();
        if (encoded.length != length) {
            return false;
        }
        System.arraycopy(encoded, 0, data, offset, length);
        return true;
    }
}
