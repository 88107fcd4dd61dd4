package io.myriad.store.raft;

import org.jspecify.annotations.Nullable;

import io.myriad.store.operation.Command;
import io.myriad.store.operation.Operation;
import io.myriad.store.operation.Reply;

/** The state machine that committed operations are applied to. */
@FunctionalInterface
public interface OperationHandler {

    /**
     * Applies one operation and returns its reply. Called by the apply thread only.
     *
     * @param decoded the payload as a key operation if the proposer is this member and has decoded it
     * @param answered whether a client of this member waits for the reply; if not, work that only the reply needs can
     *         be skipped
     */
    Reply apply(Command command, byte[] payload, @Nullable Operation decoded, long term, boolean answered);
}
