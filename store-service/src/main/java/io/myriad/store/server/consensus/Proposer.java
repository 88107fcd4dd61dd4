package io.myriad.store.server.consensus;

import java.util.function.Consumer;

import io.myriad.store.operation.Command;
import io.myriad.store.operation.Reply;

/** Proposes an operation on behalf of the member itself. */
@FunctionalInterface
public interface Proposer {
    void propose(Command command, byte[] payload, Consumer<Reply> completion);
}
