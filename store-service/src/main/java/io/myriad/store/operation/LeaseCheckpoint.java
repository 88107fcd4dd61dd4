package io.myriad.store.operation;

import java.util.ArrayList;
import java.util.List;

import io.myriad.api.codec.WireReader;
import io.myriad.store.lease.RemainingTime;
import io.myriad.store.wire.Wire;

/**
 * The remaining times of leases as proposed by a leader: a {@code LeaseCheckpointRequest} with the leader's term in
 * field 2.
 *
 * <p>Leases 7 and 9 in term 3 are {@code 0a 04 08 07 10 05, 0a 02 08 09, 10 03}: the first has five seconds left, the
 * second its full TTL, which is encoded by leaving out the number.
 */
public record LeaseCheckpoint(long term, List<RemainingTime> leases) {

    public static LeaseCheckpoint read(byte[] payload) {
        List<RemainingTime> leases = new ArrayList<>();
        long term = 0;
        WireReader reader = new WireReader(payload);
        while (reader.next()) {
            switch (reader.fieldNumber()) {
                case 1 -> {
                    LeaseRequest lease = LeaseRequest.read(reader.bytes());
                    leases.add(new RemainingTime(lease.first(), lease.second()));
                }
                case 2 -> term = reader.number();
                default -> {
                }
            }
        }
        return new LeaseCheckpoint(term, leases);
    }

    /** Encodes the checkpoint as an operation's payload. */
    public byte[] payload() {
        List<byte[]> parts = new ArrayList<>(leases.size());
        int length = Wire.varintFieldSize(term);
        for (RemainingTime lease : leases) {
            byte[] part = new LeaseRequest(lease.leaseId(), lease.seconds()).payload();
            parts.add(part);
            length += Wire.bytesFieldSize(part.length);
        }
        byte[] payload = new byte[length];
        int at = 0;
        for (byte[] part : parts) {
            at = Wire.putBytesField(payload, at, 1, part, 0, part.length);
        }
        Wire.putVarintField(payload, at, 2, term);
        return payload;
    }
}
