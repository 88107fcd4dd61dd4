package io.myriad.store.server.rpc;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;

import io.myriad.store.operation.StoreError;

/** Converts store errors to gRPC statuses. */
public final class Statuses {

    private static final Map<StoreError, StatusException> EXCEPTIONS = new EnumMap<>(StoreError.class);

    static {
        for (StoreError error : StoreError.values()) {
            EXCEPTIONS.put(error,
                    new Stackless(Status.Code.valueOf(error.code().name()).toStatus().withDescription(error.text())));
        }
    }

    private Statuses() {}

    /** The exception that ends a call with an error; shared, without a stack trace. */
    public static StatusException of(StoreError error) {
        return Objects.requireNonNull(EXCEPTIONS.get(error));
    }

    public static StatusException unimplemented(String what) {
        return new Stackless(Status.UNIMPLEMENTED.withDescription(what));
    }

    public static StatusException invalid(String why) {
        return new Stackless(Status.INVALID_ARGUMENT.withDescription(why));
    }

    /** Returns an error with the status code UNKNOWN, as etcd's lock and election services do. */
    public static StatusException unknown(String text) {
        return new Stackless(Status.UNKNOWN.withDescription(text));
    }

    public static StatusException internal() {
        return new Stackless(Status.INTERNAL.withDescription("internal error"));
    }

    private static final class Stackless extends StatusException {
        private static final long serialVersionUID = 1L;

        Stackless(Status status) {
            super(status, new Metadata());
        }

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }
}
