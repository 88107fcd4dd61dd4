package io.myriad.store.operation;

import java.util.ArrayList;
import java.util.List;

import io.myriad.api.codec.MalformedException;
import io.myriad.api.codec.WireReader;
import io.myriad.store.mvcc.KeyRange;
import io.myriad.store.mvcc.RangeQuery;
import io.myriad.store.mvcc.Slice;

/**
 * Decodes requests on keys; field numbers are those of {@code rpc.proto}. Throws {@link MalformedException} on
 * malformed input.
 */
public final class OperationDecoder {

    /**
     * Maximum nesting depth of transactions. It protects the stack: the limit on operations alone allows several
     * hundred levels.
     */
    static final int MAX_DEPTH = 130;

    private static final byte[] EMPTY = new byte[0];
    private static final RangeQuery.Order[] ORDERS = RangeQuery.Order.values();
    private static final RangeQuery.Target[] TARGETS = RangeQuery.Target.values();

    private OperationDecoder() {}

    /** Decodes the payload of a command as a key operation. */
    public static Operation operation(Command command, byte[] payload) {
        return switch (command) {
            case PUT -> put(payload);
            case DELETE_RANGE -> deleteRange(payload);
            case TXN -> txn(payload);
            default -> throw new IllegalStateException(command + " is not a key operation");
        };
    }

    public static Operation.Range range(byte[] request) {
        return range(new WireReader(request));
    }

    public static Operation.Put put(byte[] request) {
        return put(new WireReader(request));
    }

    public static Operation.DeleteRange deleteRange(byte[] request) {
        return deleteRange(new WireReader(request));
    }

    public static Operation.Txn txn(byte[] request) {
        return txn(new WireReader(request), 0);
    }

    private static Operation.Range range(WireReader reader) {
        byte[] key = EMPTY;
        byte[] end = EMPTY;
        long limit = 0;
        long revision = 0;
        long order = 0;
        long target = 0;
        boolean serializable = false;
        boolean keysOnly = false;
        boolean countOnly = false;
        long[] bounds = new long[4];
        while (reader.next()) {
            switch (reader.fieldNumber()) {
                case 1 -> key = reader.bytes();
                case 2 -> end = reader.bytes();
                case 3 -> limit = reader.number();
                case 4 -> revision = reader.number();
                case 5 -> order = reader.number();
                case 6 -> target = reader.number();
                case 7 -> serializable = reader.flag();
                case 8 -> keysOnly = reader.flag();
                case 9 -> countOnly = reader.flag();
                case 10, 11, 12, 13 -> bounds[reader.fieldNumber() - 10] = reader.number();
                default -> {
                }
            }
        }
        boolean sortValid = order >= 0 && order < ORDERS.length && target >= 0 && target < TARGETS.length;
        RangeQuery query = new RangeQuery(KeyRange.ofRequest(key, end), revision, limit,
                sortValid ? ORDERS[(int) order] : RangeQuery.Order.NONE,
                sortValid ? TARGETS[(int) target] : RangeQuery.Target.KEY, keysOnly, countOnly, bounds[0], bounds[1],
                bounds[2], bounds[3]);
        return new Operation.Range(query, serializable, sortValid);
    }

    private static Operation.Put put(WireReader reader) {
        byte[] key = EMPTY;
        Slice value = Slice.EMPTY;
        long lease = 0;
        boolean previous = false;
        boolean ignoreValue = false;
        boolean ignoreLease = false;
        while (reader.next()) {
            switch (reader.fieldNumber()) {
                case 1 -> key = reader.bytes();
                case 2 -> value = slice(reader);
                case 3 -> lease = reader.number();
                case 4 -> previous = reader.flag();
                case 5 -> ignoreValue = reader.flag();
                case 6 -> ignoreLease = reader.flag();
                default -> {
                }
            }
        }
        return new Operation.Put(key, value, lease, previous, ignoreValue, ignoreLease);
    }

    private static Operation.DeleteRange deleteRange(WireReader reader) {
        byte[] key = EMPTY;
        byte[] end = EMPTY;
        boolean previous = false;
        while (reader.next()) {
            switch (reader.fieldNumber()) {
                case 1 -> key = reader.bytes();
                case 2 -> end = reader.bytes();
                case 3 -> previous = reader.flag();
                default -> {
                }
            }
        }
        return new Operation.DeleteRange(KeyRange.ofRequest(key, end), previous);
    }

    private static Operation.Txn txn(WireReader reader, int depth) {
        if (depth > MAX_DEPTH) {
            throw new MalformedException("transactions nested deeper than " + MAX_DEPTH);
        }
        List<Operation.Comparison> comparisons = new ArrayList<>(2);
        List<Operation> success = new ArrayList<>(2);
        List<Operation> failure = new ArrayList<>(2);
        while (reader.next()) {
            switch (reader.fieldNumber()) {
                case 1 -> comparisons.add(comparison(reader.message()));
                case 2 -> success.add(operation(reader.message(), depth));
                case 3 -> failure.add(operation(reader.message(), depth));
                default -> {
                }
            }
        }
        return new Operation.Txn(comparisons, success, failure);
    }

    private static Operation operation(WireReader reader, int depth) {
        Operation operation = new Operation.Empty();
        while (reader.next()) {
            switch (reader.fieldNumber()) {
                case 1 -> operation = range(reader.message());
                case 2 -> operation = put(reader.message());
                case 3 -> operation = deleteRange(reader.message());
                case 4 -> operation = txn(reader.message(), depth + 1);
                default -> {
                }
            }
        }
        return operation;
    }

    private static Operation.Comparison comparison(WireReader reader) {
        long outcome = 0;
        long target = 0;
        byte[] key = EMPTY;
        byte[] end = EMPTY;
        int given = 0;
        long number = 0;
        Slice value = Slice.EMPTY;
        while (reader.next()) {
            switch (reader.fieldNumber()) {
                case 1 -> outcome = reader.number();
                case 2 -> target = reader.number();
                case 3 -> key = reader.bytes();
                case 4, 5, 6, 8 -> {
                    given = reader.fieldNumber();
                    number = reader.number();
                }
                case 7 -> {
                    given = reader.fieldNumber();
                    value = slice(reader);
                }
                case 64 -> end = reader.bytes();
                default -> {
                }
            }
        }
        Operation.Comparison.Outcome[] outcomes = Operation.Comparison.Outcome.VALUES;
        Operation.Comparison.Field[] fields = Operation.Comparison.Field.VALUES;
        if (outcome < 0 || outcome >= outcomes.length || target < 0 || target >= fields.length) {
            throw new MalformedException("unknown comparison " + outcome + " of " + target);
        }
        // As with etcd's target_union, a value given for a field other than the compare target is ignored.
        boolean matches = given == target + 4;
        return new Operation.Comparison(outcomes[(int) outcome], fields[(int) target], KeyRange.ofRequest(key, end),
                matches ? number : 0,
                matches ? value : Slice.EMPTY);
    }

    private static Slice slice(WireReader reader) {
        reader.require(WireReader.LENGTH_DELIMITED);
        return new Slice(reader.array(), reader.offset(), reader.length());
    }
}
