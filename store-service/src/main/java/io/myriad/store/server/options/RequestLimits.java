package io.myriad.store.server.options;

import io.myriad.flags.Flags;

/**
 * How large requests may be.
 *
 * @param bytes of an operation
 * @param txnOperations operations in a transaction
 */
public record RequestLimits(int bytes, int txnOperations) {
    /** How much larger than the largest request a gRPC message may be, as in etcd. */
    public static final int MESSAGE_OVERHEAD_BYTES = 512 * 1024;

    static RequestLimits of(Flags flags) {
        return new RequestLimits(flags.integer("--max-request-bytes", 1, 512 << 20),
                flags.integer("--max-txn-ops", 1, 1 << 20));
    }
}
