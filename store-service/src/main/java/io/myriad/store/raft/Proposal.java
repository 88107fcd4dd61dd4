package io.myriad.store.raft;

import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.myriad.store.operation.Command;
import io.myriad.store.operation.Operation;
import io.myriad.store.operation.Reply;

/**
 * An operation to be replicated.
 *
 * @param command the type of the operation
 * @param payload the encoded request; not modified
 * @param decoded the payload as a key operation, so that this member does not decode it again; null for other
 *         operations
 * @param origin the executor for the completion; null to run it on the apply thread
 * @param urgent whether it is still accepted when the queue is full, up to twice its size
 * @param abandoned whether the client has canceled the request. Checked on any thread until the operation is in a log
 *         entry; an abandoned one is dropped and completed with an error
 * @param completion called once with the reply
 */
public record Proposal(Command command, byte[] payload, @Nullable Operation decoded, @Nullable Executor origin,
        boolean urgent, BooleanSupplier abandoned, Consumer<Reply> completion) {}
