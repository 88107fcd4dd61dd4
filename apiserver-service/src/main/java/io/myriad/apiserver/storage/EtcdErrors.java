package io.myriad.apiserver.storage;

import java.nio.channels.ClosedChannelException;

import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;

/** Maps errors of the store to API errors, by the messages of etcd v3. */
final class EtcdErrors {
    /** The status of a write that timed out while it waited for a connection. */
    static final io.grpc.Status NOT_SENT = io.grpc.Status.DEADLINE_EXCEEDED.withDescription("no member is connected");
    /** The status of a write that timed out after its attempts were found not to be stored. */
    static final io.grpc.Status NOT_STORED = io.grpc.Status.DEADLINE_EXCEEDED
            .withDescription("the write was not stored in time");
    /** kube-apiserver's message for a connection that breaks during a write. */
    private static final String CONNECTION_LOST = "rpc error: code = Unavailable desc = error reading from server: EOF";
    private static final String ETCD_PREFIX = "etcdserver: ";
    private static final int RETRY_AFTER_SECONDS = 1;

    private EtcdErrors() {}

    /**
     * Whether a read can be retried immediately on another member. gRPC reports some closed connections without the
     * code UNAVAILABLE.
     */
    static boolean isRetryable(StatusRuntimeException failure) {
        return failure.getStatus().getCode() == Code.UNAVAILABLE
                || failure.getStatus().getCause() instanceof ClosedChannelException;
    }

    /** Whether a write was rejected because the store's quota, memory or disk is full. */
    static boolean isFull(StatusRuntimeException failure) {
        return failure.getStatus().getCode() == Code.RESOURCE_EXHAUSTED && text(failure).contains("space exceeded");
    }

    /** Whether the failure says that the revision has been compacted. */
    static boolean isCompacted(StatusRuntimeException failure) {
        return failure.getStatus().getCode() == Code.OUT_OF_RANGE && text(failure).contains("compacted");
    }

    /** Whether a response, such as a page of a range, exceeded this client's size limit or the store's memory limit. */
    static boolean isTooLargeAnswer(StatusRuntimeException failure) {
        String text = text(failure);
        return failure.getStatus().getCode() == Code.RESOURCE_EXHAUSTED
                && (text.contains("maximum size") || text.contains("response is too large"));
    }

    /** Converts the gRPC failure of a write, which may have been applied unless the store has rejected it. */
    static StatusException translateWrite(String operation, StatusRuntimeException failure, long timeoutMillis) {
        Code code = failure.getStatus().getCode();
        if (!isRetryable(failure) && code != Code.DEADLINE_EXCEEDED && code != Code.CANCELLED && code != Code.ABORTED) {
            return translate(operation, failure, timeoutMillis);
        }
        String text = text(failure);
        if (text.equals(NOT_SENT.getDescription()) || text.equals(NOT_STORED.getDescription())) {
            return StorageStatus.unavailable(text);
        }
        if (text.startsWith(ETCD_PREFIX)) {
            return StorageStatus.unknownOutcome(text);
        }
        return StorageStatus
                .unknownOutcome(code == Code.DEADLINE_EXCEEDED ? "context deadline exceeded" : CONNECTION_LOST);
    }

    /** Converts a gRPC failure to an API error. */
    static StatusException translate(String operation, StatusRuntimeException failure, long timeoutMillis) {
        String text = text(failure);
        if (isRetryable(failure)) {
            return StorageStatus.unavailable(text);
        }
        return switch (failure.getStatus().getCode()) {
            case DEADLINE_EXCEEDED -> StorageStatus.timeout(operation, timeoutMillis);
            case INVALID_ARGUMENT -> text.contains("too large")
                    ? requestTooLarge(text)
                    : new StatusException(Status.internal(operation + ": " + text));
            case RESOURCE_EXHAUSTED -> {
                if (text.contains("larger than max") || text.contains("maximum size")) {
                    yield requestTooLarge(text);
                }
                if (isFull(failure)) {
                    yield StorageStatus.insufficientStorage(text);
                }
                yield text.contains("too many requests")
                        ? new StatusException(new Status(StatusReason.TOO_MANY_REQUESTS.code(),
                                StatusReason.TOO_MANY_REQUESTS, text, StorageStatus.retryAfter(RETRY_AFTER_SECONDS)))
                        : new StatusException(Status.internal(operation + ": " + text));
            }
            case UNAVAILABLE, CANCELLED, ABORTED -> StorageStatus.unavailable(text);
            case OK, UNKNOWN, NOT_FOUND, ALREADY_EXISTS, PERMISSION_DENIED, FAILED_PRECONDITION, OUT_OF_RANGE,
                    UNIMPLEMENTED, INTERNAL, DATA_LOSS, UNAUTHENTICATED ->
                new StatusException(Status.internal(operation + ": " + text));
        };
    }

    /** Keeps the store's message, which differs between its request size limit and its gRPC message size limit. */
    private static StatusException requestTooLarge(String text) {
        return new StatusException(Status.of(StatusReason.REQUEST_ENTITY_TOO_LARGE, text));
    }

    private static String text(StatusRuntimeException failure) {
        String description = failure.getStatus().getDescription();
        return description == null ? failure.getStatus().getCode().toString() : description;
    }
}
