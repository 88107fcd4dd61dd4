package io.myriad.store.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import io.myriad.api.codec.WireReader;
import io.myriad.store.lease.LeaseTable;
import io.myriad.store.lease.RemainingTime;
import io.myriad.store.wire.Wire;

/**
 * A lease without its keys, as captured for a checkpoint.
 *
 * @param remainingSeconds see {@link LeaseTable.Lease#remainingSeconds}
 */
record StoredLease(long id, long ttlSeconds, long remainingSeconds) {

    /** Captures all leases, ordered by their IDs as unsigned numbers. For the apply thread. */
    static List<StoredLease> allOf(LeaseTable table) {
        List<StoredLease> leases = new ArrayList<>(table.size());
        table.all().forEach(
                lease -> leases.add(new StoredLease(lease.id(), lease.ttlSeconds(), lease.remainingSeconds())));
        leases.sort(Comparator.comparing(StoredLease::id, Long::compareUnsigned));
        return leases;
    }

    /** Adds this lease to a table, which must not contain it. */
    void addTo(LeaseTable table) {
        table.grant(id, ttlSeconds);
        table.checkpoint(new RemainingTime(id, remainingSeconds));
    }

    /** Decodes etcd's {@code leasepb.Lease}. */
    static StoredLease read(byte[] bytes) {
        long id = 0;
        long ttlSeconds = 0;
        long remainingSeconds = 0;
        WireReader reader = new WireReader(bytes);
        while (reader.next()) {
            switch (reader.fieldNumber()) {
                case 1 -> id = reader.number();
                case 2 -> ttlSeconds = reader.number();
                case 3 -> remainingSeconds = reader.number();
                default -> {
                }
            }
        }
        return new StoredLease(id, ttlSeconds, remainingSeconds);
    }

    /** Encodes the lease as etcd's {@code leasepb.Lease}. */
    byte[] toBytes() {
        byte[] bytes = new byte[Wire.varintFieldSize(id) + Wire.varintFieldSize(ttlSeconds)
                + Wire.varintFieldSize(remainingSeconds)];
        int at = Wire.putVarintField(bytes, 0, 1, id);
        at = Wire.putVarintField(bytes, at, 2, ttlSeconds);
        Wire.putVarintField(bytes, at, 3, remainingSeconds);
        return bytes;
    }
}
