package io.myriad.store.mvcc;

/**
 * A range query with the options of etcd's {@code RangeRequest}.
 *
 * @param keys the key range
 * @param revision the revision to read at; 0 for the current one
 * @param limit maximum number of key-values to return; 0 for no limit
 * @param order the sort order. As in etcd, {@link Order#NONE} sorts ascending, but only the first {@code limit + 1}
 *         keys
 * @param target the field to sort by
 * @param keysOnly whether to omit values
 * @param countOnly whether to return only the number of keys
 * @param minModRevision lower bound on the mod revision. This and the other three revision filters are 0 if unset, and
 *         do not affect the count
 */
public record RangeQuery(KeyRange keys, long revision, long limit, Order order, Target target, boolean keysOnly,
        boolean countOnly, long minModRevision,
        long maxModRevision, long minCreateRevision, long maxCreateRevision) {

    /** The sort order. Ordinals match {@code RangeRequest.SortOrder}. */
    public enum Order {
        NONE, ASCEND, DESCEND;

        static final Order[] VALUES = values();
    }

    /** The field to sort by. Ordinals match {@code RangeRequest.SortTarget}. */
    public enum Target {
        KEY, VERSION, CREATE, MOD, VALUE;

        static final Target[] VALUES = values();
    }

    /** All key-values of a range at the current revision. */
    public static RangeQuery all(KeyRange keys) {
        return at(keys, 0);
    }

    /** All keys of a range at the current revision, without values. */
    public static RangeQuery keysOf(KeyRange keys) {
        return new RangeQuery(keys, 0, 0, Order.NONE, Target.KEY, true, false, 0, 0, 0, 0);
    }

    /** All key-values of a range at a revision. */
    public static RangeQuery at(KeyRange keys, long revision) {
        return new RangeQuery(keys, revision, 0, Order.NONE, Target.KEY, false, false, 0, 0, 0, 0);
    }

    /**
     * Returns a query for at most one key of the range and no values. It still fails if the revision cannot be read.
     */
    public RangeQuery anyKey() {
        return new RangeQuery(keys, revision, 1, Order.NONE, Target.KEY, true, false, 0, 0, 0, 0);
    }

    /** Returns a copy of this query with another limit. */
    public RangeQuery withLimit(long otherLimit) {
        return new RangeQuery(keys, revision, otherLimit, order, target, keysOnly, countOnly, minModRevision,
                maxModRevision, minCreateRevision,
                maxCreateRevision);
    }

    /**
     * Whether the limit applies in key order. If not, the whole range must be read and sorted before the limit is
     * applied.
     */
    public boolean isKeyOrder() { return order == Order.NONE || target == Target.KEY && order == Order.ASCEND; }

    /** Whether the keys must be sorted after they were read in key order. The default order is ascending. */
    boolean isSorted() {
        return target != Target.KEY || order == Order.DESCEND;
    }

    /** Whether the query filters by mod revision or create revision. */
    public boolean isFiltered() {
        return minModRevision != 0 || maxModRevision != 0 || minCreateRevision != 0 || maxCreateRevision != 0;
    }
}
