package io.myriad.store.operation;

import io.myriad.store.wire.WireMessage;

/** The reply to an operation: a message or an error. */
public sealed interface Reply permits Reply.Message, StoreError {

    /** The operation succeeded. */
    record Message(WireMessage message) implements Reply {}

    static Reply of(WireMessage message) {
        return new Message(message);
    }
}
