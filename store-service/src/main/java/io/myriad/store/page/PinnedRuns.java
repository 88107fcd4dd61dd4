package io.myriad.store.page;

import java.util.ArrayDeque;
import java.util.Arrays;

/**
 * Runs of pages that the current state no longer uses, but that readers of older states may still read; bbolt calls
 * them pending pages.
 *
 * <p>A run released by transaction t belongs to states before t, so it is free when all readers read t or a later
 * state. Transaction IDs ascend, so this is a queue: each run is added once and removed once. Not thread-safe.
 */
final class PinnedRuns {

    /** The runs released by one transaction. */
    private record Batch(long transaction, int[] runs, int pages) {}

    private final ArrayDeque<Batch> batches = new ArrayDeque<>();
    private int[] collecting = new int[64];
    private int length;
    private int collectedPages;
    private long pages;

    /** Returns the number of pinned pages, including those released by the open transaction. */
    long pages() {
        return pages + collectedPages;
    }

    /** Records a run released by the current transaction. */
    void add(int start, int runLength) {
        if (length == collecting.length) {
            collecting = Arrays.copyOf(collecting, length * 2);
        }
        collecting[length++] = start;
        collecting[length++] = runLength;
        collectedPages += runLength;
    }

    /** Commits the current transaction: the runs it released stay pinned until the readers of older states close. */
    void commit(long transaction) {
        Batch last = batches.peekLast();
        if (last != null && last.transaction >= transaction) {
            throw new IllegalStateException("transaction " + transaction + " after " + last.transaction);
        }
        if (length > 0) {
            batches.add(new Batch(transaction, Arrays.copyOf(collecting, length), collectedPages));
            pages += collectedPages;
        }
        length = 0;
        collectedPages = 0;
    }

    /** Rolls back the current transaction: passes the runs that it had released to the consumer. They stay in use. */
    void rollback(FreeList.RunConsumer consumer) {
        for (int i = 0; i < length; i += 2) {
            consumer.accept(collecting[i], collecting[i + 1]);
        }
        length = 0;
        collectedPages = 0;
    }

    /** Passes to the consumer, and forgets, the runs that only states older than {@code oldestInUse} need. */
    void release(long oldestInUse, FreeList.RunConsumer consumer) {
        for (Batch batch; (batch = batches.peek()) != null && batch.transaction <= oldestInUse;) {
            batches.remove();
            pages -= batch.pages;
            for (int i = 0; i < batch.runs.length; i += 2) {
                consumer.accept(batch.runs[i], batch.runs[i + 1]);
            }
        }
    }
}
