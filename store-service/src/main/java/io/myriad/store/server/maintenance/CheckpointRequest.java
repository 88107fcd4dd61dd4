package io.myriad.store.server.maintenance;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

import io.myriad.store.api.AlarmRequest;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.Reply;
import io.myriad.store.server.consensus.Proposer;
/**
 * Writes a checkpoint although no client may be writing. JRaft skips one that follows no new entry, so each request
 * first proposes an operation without effect. For one thread.
 */
public final class CheckpointRequest {
    private static final byte[] LIST_ALARMS = AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.GET).build()
            .toByteArray();

    private final Proposer proposer;
    private final BooleanSupplier checkpoint;
    private @Nullable CompletableFuture<Reply> entry;

    /** The supplier starts a checkpoint, or returns false if it cannot now. */
    public CheckpointRequest(Proposer proposer, BooleanSupplier checkpoint) {
        this.proposer = proposer;
        this.checkpoint = checkpoint;
    }

    /** Returns whether the checkpoint has started. Call it again until it has. */
    public boolean advance() {
        if (entry == null) {
            entry = new CompletableFuture<>();
            proposer.propose(Command.MEMBER_ALARM, LIST_ALARMS, entry::complete);
            return false;
        }
        if (!entry.isDone()) {
            return false;
        }
        entry = null;
        return checkpoint.getAsBoolean();
    }
}
