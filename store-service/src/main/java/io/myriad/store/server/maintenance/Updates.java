package io.myriad.store.server.maintenance;

import java.util.List;

import io.myriad.store.mvcc.KeyVersion;
import io.myriad.store.mvcc.StoreView;
import io.myriad.store.operation.Operation;

/**
 * Recognizes operations that replace a value by one of about the same size. They are accepted when disk space is low:
 * clients such as Kubernetes update an object before they delete it.
 */
public final class Updates {

    /** Maximum growth of a value in an update; enough to mark an object for deletion. */
    private static final int MAX_GROWTH_BYTES = 1024;

    private Updates() {}

    /** Whether an operation puts only existing keys, with values that are at most slightly longer. */
    public static boolean isUpdate(Operation operation, StoreView view) {
        return switch (operation) {
            case Operation.Put put -> {
                KeyVersion before = view.get(put.key());
                yield before != null && put.value().length() <= before.size() + MAX_GROWTH_BYTES;
            }
            case Operation.Txn txn -> areUpdates(txn.success(), view) && areUpdates(txn.failure(), view);
            case Operation.Range range -> true;
            case Operation.DeleteRange delete -> true;
            case Operation.Empty empty -> true;
        };
    }

    private static boolean areUpdates(List<Operation> operations, StoreView view) {
        return operations.stream().allMatch(each -> isUpdate(each, view));
    }
}
