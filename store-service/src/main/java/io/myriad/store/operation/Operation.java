package io.myriad.store.operation;

import java.util.List;

import io.myriad.store.mvcc.KeyRange;
import io.myriad.store.mvcc.RangeQuery;
import io.myriad.store.mvcc.Slice;

/** A decoded request on keys. Parts of it may be slices of the request's bytes. */
public sealed interface Operation {

    /** Whether the operation may put a key, in either branch of a transaction. */
    default boolean mayPut() {
        return switch (this) {
            case Put put -> true;
            case Txn txn -> txn.success().stream().anyMatch(Operation::mayPut)
                    || txn.failure().stream().anyMatch(Operation::mayPut);
            case Range range -> false;
            case DeleteRange delete -> false;
            case Empty empty -> false;
        };
    }

    /** Returns an equivalent operation without the reads that only the reply needs. It fails in the same cases. */
    default Operation unanswered() {
        return switch (this) {
            case Range range -> new Range(range.query().anyKey(), range.serializable(), range.sortValid());
            case Put put -> put.previous()
                    ? new Put(put.key(), put.value(), put.lease(), false, put.ignoreValue(), put.ignoreLease())
                    : put;
            case DeleteRange delete -> new DeleteRange(delete.keys(), false);
            case Txn txn -> new Txn(txn.comparisons(), unanswered(txn.success()), unanswered(txn.failure()));
            case Empty empty -> empty;
        };
    }

    private static List<Operation> unanswered(List<Operation> operations) {
        return operations.stream().map(Operation::unanswered).toList();
    }

    /** Reads keys. {@code sortValid} is false when the request named a sort order or target that does not exist. */
    record Range(RangeQuery query, boolean serializable, boolean sortValid) implements Operation {}

    /** Writes a key. */
    record Put(byte[] key, Slice value, long lease, boolean previous, boolean ignoreValue,
            boolean ignoreLease) implements Operation {}

    /** Deletes keys. */
    record DeleteRange(KeyRange keys, boolean previous) implements Operation {}

    /** A transaction: evaluates comparisons, then executes one of two lists of operations. */
    record Txn(List<Comparison> comparisons, List<Operation> success, List<Operation> failure) implements Operation {

        /** Whether both branches contain only ranges. */
        public boolean isReadOnly() {
            return success.stream().allMatch(Range.class::isInstance)
                    && failure.stream().allMatch(Range.class::isInstance);
        }

        /** Whether both branches contain only serializable ranges. */
        public boolean isSerializable() {
            return success.stream().allMatch(Txn::isSerializable) && failure.stream().allMatch(Txn::isSerializable);
        }

        private static boolean isSerializable(Operation operation) {
            return operation instanceof Range range && range.serializable();
        }
    }

    /** A {@code RequestOp} of a transaction that has no request set. */
    record Empty() implements Operation {}

    /** One comparison of a transaction. It is true if it holds for every key of the range. */
    record Comparison(Outcome outcome, Field field, KeyRange keys, long number, Slice value) {

        /** The comparison operator. Ordinals match {@code Compare.CompareResult}. */
        public enum Outcome {
            EQUAL, GREATER, LESS, NOT_EQUAL;

            static final Outcome[] VALUES = values();
        }

        /** The field to compare. Ordinals match {@code Compare.CompareTarget}. */
        public enum Field {
            VERSION, CREATE, MOD, VALUE, LEASE;

            static final Field[] VALUES = values();
        }
    }
}
