package io.myriad.store.operation;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.store.mvcc.KeyVersion;
import io.myriad.store.mvcc.RangeResult;
import io.myriad.store.wire.Wire;
import io.myriad.store.wire.WireMessage;

/**
 * Encodes responses on keys. Key-values are sent as the bytes that are stored; field numbers are those of {@code
 * rpc.proto}.
 */
public final class Responses {

    private static final int KEY_VALUES_FIELD = 2;
    private static final int PREVIOUS_KEY_VALUES_FIELD = 3;

    private Responses() {}

    /** Encodes a {@code RangeResponse}. {@code header} is a complete header field, or empty. */
    public static WireMessage range(byte[] header, RangeResult result, boolean keysOnly, boolean leaseWithKeys) {
        WireMessage.Builder response = new WireMessage.Builder(result.size() + 1).fields(header);
        for (int i = 0; i < result.size(); i++) {
            KeyVersion version = result.versions()[i];
            response.bytes(KEY_VALUES_FIELD, keysOnly ? version.withoutValue(leaseWithKeys) : version.keyValue());
        }
        return response.varint(3, result.more() ? 1 : 0).varint(4, result.count()).build();
    }

    /** Encodes a {@code PutResponse}. */
    public static WireMessage put(byte[] header, @Nullable KeyVersion previous) {
        return previous == null
                ? WireMessage.of(header)
                : new WireMessage.Builder(2).fields(header).bytes(KEY_VALUES_FIELD, previous.keyValue()).build();
    }

    /** Encodes a {@code DeleteRangeResponse}. {@code deleted} ends at its first null, and may be modified. */
    public static WireMessage deleteRange(byte[] header, KeyVersion[] deleted, boolean previous) {
        int count = 0;
        while (count < deleted.length && deleted[count] != null) {
            count++;
        }
        WireMessage.Builder response = new WireMessage.Builder(previous ? count + 1 : 1).fields(header)
                .varint(2, count);
        if (previous) {
            KeyVersion.load(deleted, count);
            for (int i = 0; i < count; i++) {
                response.bytes(PREVIOUS_KEY_VALUES_FIELD, deleted[i].keyValue());
            }
        }
        return response.build();
    }

    /** Encodes a {@code TxnResponse} from the responses of its operations. */
    public static WireMessage txn(byte[] header, boolean succeeded, List<TxnPart> parts) {
        WireMessage.Builder response = new WireMessage.Builder(parts.size() + 1).fields(header)
                .varint(2, succeeded ? 1 : 0);
        for (TxnPart part : parts) {
            response.prefix(3, Wire.bytesFieldSize(part.message.size())).message(part.field, part.message);
        }
        return response.build();
    }

    /** Encodes a response that has only a header. */
    public static WireMessage headerOnly(byte[] header) {
        return WireMessage.of(header);
    }

    /** The response to one operation of a transaction, with its field number in {@code ResponseOp}. */
    public record TxnPart(int field, WireMessage message) {}
}
