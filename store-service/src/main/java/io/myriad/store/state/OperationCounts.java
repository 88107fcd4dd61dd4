package io.myriad.store.state;

import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the key operations of this member, including those in transactions. Thread-safe.
 *
 * @param puts keys written
 * @param deletes ranges deleted
 * @param ranges ranges read
 * @param transactions transactions with more than one operation; etcd counts only those
 */
public record OperationCounts(LongAdder puts, LongAdder deletes, LongAdder ranges, LongAdder transactions) {
    OperationCounts() {
        this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
    }
}
