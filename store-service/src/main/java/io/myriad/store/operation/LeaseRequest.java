package io.myriad.store.operation;

import java.util.Arrays;

import io.myriad.api.codec.WireReader;
import io.myriad.store.wire.Wire;
import io.myriad.store.wire.WireMessage;

/** The first two varint fields of a lease request: TTL and ID of a grant, or ID (and term) of a revocation. */
public record LeaseRequest(long first, long second) {

    public static LeaseRequest read(byte[] payload) {
        long first = 0;
        long second = 0;
        WireReader reader = new WireReader(payload);
        while (reader.next()) {
            switch (reader.fieldNumber()) {
                case 1 -> first = reader.number();
                case 2 -> second = reader.number();
                default -> {
                }
            }
        }
        return new LeaseRequest(first, second);
    }

    /** Encodes the request as an operation's payload. */
    public byte[] payload() {
        byte[] bytes = new byte[Wire.varintFieldSize(first) + Wire.varintFieldSize(second)];
        Wire.putVarintField(bytes, Wire.putVarintField(bytes, 0, 1, first), 2, second);
        return bytes;
    }

    public static WireMessage grantResponse(byte[] header, long id, long ttlSeconds) {
        byte[] bytes = Arrays.copyOf(header,
                header.length + Wire.varintFieldSize(id) + Wire.varintFieldSize(ttlSeconds));
        Wire.putVarintField(bytes, Wire.putVarintField(bytes, header.length, 2, id), 3, ttlSeconds);
        return WireMessage.of(bytes);
    }
}
