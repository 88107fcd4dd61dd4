package io.myriad.store.server.options;

/**
 * Request size limits.
 *
 * @param bytes maximum size of a request
 * @param txnOperations maximum number of operations in a transaction
 */
public record RequestLimits(int bytes, int txnOperations) {
    /** How much larger than the largest request a gRPC message may be, as in etcd. */
    public static final int MESSAGE_OVERHEAD_BYTES = 512 * 1024;
}
