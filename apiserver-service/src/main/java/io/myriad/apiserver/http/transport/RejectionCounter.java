package io.myriad.apiserver.http.transport;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** Counts connections and requests that were rejected before reaching a handler, by reason. Thread-safe. */
public final class RejectionCounter {
    /** Why a connection was closed or a request ended before it reached a handler. */
    public enum Reason {
        /** The connection limit was reached. */
        CONNECTIONS,
        /** The server is overloaded: a connection of a costly flow was closed. */
        OVERLOAD,
        /** The limit on concurrent TLS handshakes was reached. */
        HANDSHAKES,
        /** The TLS handshake timed out. */
        TLS_TIMEOUT,
        /** The TLS handshake failed. */
        TLS_FAILED,
        /** Reading the request headers timed out. */
        HEAD_TIMEOUT,
        /** The request headers are too large. */
        HEAD_TOO_LARGE,
        /** The request headers are malformed. */
        HEAD_MALFORMED,
        /** Reading the request body timed out. */
        BODY_TIMEOUT,
        /** The request body is too large. */
        BODY_TOO_LARGE,
        /** The user's memory budget for partially received bodies is exhausted. */
        BODIES,
        /** A request with a large body failed authentication. */
        CALLER,
        /** The client violated the HTTP/2 or WebSocket protocol, or exceeded one of their limits. */
        PROTOCOL,
        /** The client did not answer a keep-alive ping. */
        SILENCE,
        /** The client did not read its response in time. */
        NOT_TAKEN;

        /** Returns the metric label value. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Map<Reason, LongAdder> counts = new EnumMap<>(Reason.class);

    RejectionCounter() {
        for (Reason reason : Reason.values()) {
            counts.put(reason, new LongAdder());
        }
    }

    void add(Reason reason) {
        adder(reason).increment();
    }

    public long count(Reason reason) {
        return adder(reason).sum();
    }

    private LongAdder adder(Reason reason) {
        LongAdder adder = counts.get(reason);
        if (adder == null) {
            throw new IllegalStateException(reason.name());
        }
        return adder;
    }
}
