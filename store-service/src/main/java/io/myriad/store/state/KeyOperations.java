package io.myriad.store.state;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.store.lease.LeaseTable;
import io.myriad.store.mvcc.CompactedException;
import io.myriad.store.mvcc.KeyRange;
import io.myriad.store.mvcc.KeyVersion;
import io.myriad.store.mvcc.RangeQuery;
import io.myriad.store.mvcc.RangeResult;
import io.myriad.store.mvcc.ReadView;
import io.myriad.store.mvcc.RevisionStatus;
import io.myriad.store.mvcc.WriteView;
import io.myriad.store.operation.Operation;
import io.myriad.store.operation.ResponseHeader;
import io.myriad.store.operation.Responses;
import io.myriad.store.operation.StoreError;
import io.myriad.store.wire.WireMessage;

/**
 * Executes key operations, alone or in a transaction. First it checks that all of them can be executed, then it
 * executes them. Any thread may read; only the apply thread writes.
 */
final class KeyOperations {

    private final LeaseTable leases;
    private final OperationCounts counts;

    KeyOperations(LeaseTable leases, OperationCounts counts) {
        this.leases = leases;
        this.counts = counts;
    }

    /** Validates a put against the current state; returns the error, or null if it can be applied. */
    @Nullable
    StoreError check(Operation.Put put, ReadView view) {
        if (put.lease() != 0 && leases.get(put.lease()) == null) {
            return StoreError.LEASE_NOT_FOUND;
        }
        return (put.ignoreValue() || put.ignoreLease()) && view.get(put.key()) == null
                ? StoreError.KEY_NOT_FOUND
                : null;
    }

    /** Applies a put and returns the key's previous version, or null. */
    @Nullable
    KeyVersion put(Operation.Put put, WriteView write) {
        counts.puts().increment();
        KeyVersion current = put.ignoreValue() || put.ignoreLease() ? write.get(put.key()) : null;
        long lease = put.ignoreLease() && current != null ? current.fields().lease() : put.lease();
        KeyVersion before = write.put(put.key(), put.ignoreValue() && current != null ? current.value() : put.value(),
                lease);
        if (leases.size() > 0) {
            leases.move(put.key(), before == null ? 0 : before.fields().lease(), lease);
        }
        return before;
    }

    /** Deletes a key range and returns the previous versions, up to the array's first null. */
    KeyVersion[] delete(KeyRange keys, WriteView write) {
        counts.deletes().increment();
        KeyVersion[] deleted = write.deleteRange(keys);
        if (leases.size() > 0) {
            for (KeyVersion version : deleted) {
                if (version != null) {
                    leases.move(version.key(), version.fields().lease(), 0);
                }
            }
        }
        return deleted;
    }

    /** Validates a transaction against the current state; returns the error, or null if it can be applied. */
    @Nullable
    StoreError check(TxnPlan plan, ReadView view) {
        int nested = 0;
        for (Operation operation : plan.operations()) {
            StoreError error = switch (operation) {
                case Operation.Range range -> StoreMachine.errorOf(view.status(range.query().revision()));
                case Operation.Put put -> check(put, view);
                case Operation.DeleteRange delete -> null;
                case Operation.Empty empty -> null;
                case Operation.Txn txn -> check(plan.nested().get(nested++), view);
            };
            if (error != null) {
                return error;
            }
        }
        return null;
    }

    /** @param write null for a read-only transaction */
    List<Responses.TxnPart> execute(TxnPlan plan, ReadView view, @Nullable WriteView write) {
        if (plan.operations().size() > 1) {
            counts.transactions().increment();
        }
        List<Responses.TxnPart> parts = new ArrayList<>(plan.operations().size());
        int nested = 0;
        for (Operation operation : plan.operations()) {
            switch (operation) {
                case Operation.Range range -> {
                    counts.ranges().increment();
                    RangeResult result = view.range(range.query());
                    if (result.status() != RevisionStatus.AVAILABLE) {
                        // The revision was available when the plan was validated, so it was compacted since.
                        throw new CompactedException("what a transaction reads");
                    }
                    parts.add(new Responses.TxnPart(1,
                            rangeResponse(ResponseHeader.innerField(view.revision()), range.query(), result)));
                }
                case Operation.Put put -> {
                    KeyVersion before = put(put, writable(write));
                    parts.add(new Responses.TxnPart(2,
                            Responses.put(ResponseHeader.innerField(view.revision()), put.previous() ? before : null)));
                }
                case Operation.DeleteRange delete -> {
                    KeyVersion[] deleted = delete(delete.keys(), writable(write));
                    parts.add(new Responses.TxnPart(3, Responses.deleteRange(ResponseHeader.innerField(view.revision()),
                            deleted, delete.previous())));
                }
                case Operation.Txn txn -> {
                    TxnPlan inner = plan.nested().get(nested++);
                    List<Responses.TxnPart> innerParts = execute(inner, view, write);
                    parts.add(
                            new Responses.TxnPart(4, Responses.txn(new byte[]{10, 0}, inner.succeeded(), innerParts)));
                }
                case Operation.Empty empty ->
                    throw new IllegalStateException("unexpected empty operation in a transaction");
            }
        }
        return parts;
    }

    private static WriteView writable(@Nullable WriteView write) {
        if (write == null) {
            throw new IllegalStateException("write in a read-only transaction");
        }
        return write;
    }

    static WireMessage rangeResponse(byte[] headerField, RangeQuery query, RangeResult result) {
        // As in etcd, a keys-only response has lease IDs only if it is sorted by value. Otherwise etcd reads nothing
        // but its index, which does not have them.
        return Responses.range(headerField, result, query.keysOnly(), query.target() == RangeQuery.Target.VALUE);
    }
}
