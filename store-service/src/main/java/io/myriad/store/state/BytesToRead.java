package io.myriad.store.state;

import java.util.List;

import io.myriad.store.mvcc.KeyRange;
import io.myriad.store.mvcc.RangeQuery;
import io.myriad.store.mvcc.StoreView;
import io.myriad.store.operation.Operation;

/** Estimates from the index alone how many bytes of evicted values a response needs. */
final class BytesToRead {

    private BytesToRead() {}

    /**
     * Returns the size of the evicted key-values that an operation would read. For a transaction this is the larger of
     * its two branches, regardless of its comparisons.
     */
    static long of(Operation operation, StoreView view) {
        return switch (operation) {
            case Operation.Range range -> view.bytesToRead(range.query());
            case Operation.Put put ->
                put.previous() ? view.bytesToRead(RangeQuery.all(KeyRange.single(put.key()))) : 0;
            case Operation.DeleteRange delete ->
                delete.previous() ? view.bytesToRead(RangeQuery.all(delete.keys())) : 0;
            case Operation.Txn txn -> Math.max(of(txn.success(), view), of(txn.failure(), view));
            case Operation.Empty empty -> 0;
        };
    }

    /** Returns the total size of the evicted key-values that a list of operations would read. */
    static long of(List<Operation> operations, StoreView view) {
        long bytes = 0;
        for (Operation operation : operations) {
            bytes += of(operation, view);
        }
        return bytes;
    }
}
