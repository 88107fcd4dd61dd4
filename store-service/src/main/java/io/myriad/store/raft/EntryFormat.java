package io.myriad.store.raft;

import java.nio.ByteBuffer;
import java.util.List;

import io.myriad.store.operation.Command;

/**
 * The format of a log entry with operations: a format byte, the ID of the proposing member, its batch number (to find
 * the waiting proposals), the number of operations, then for each operation its command, length and payload.
 * Big-endian.
 */
final class EntryFormat {

    static final byte FORMAT = 1;
    static final int HEADER_BYTES = 1 + 8 + 8 + 4;
    static final int OPERATION_OVERHEAD_BYTES = 1 + 4;

    private EntryFormat() {}

    static byte[] pack(long memberId, long batchId, List<Proposal> proposals) {
        int size = HEADER_BYTES;
        for (Proposal proposal : proposals) {
            size += OPERATION_OVERHEAD_BYTES + proposal.payload().length;
        }
        ByteBuffer entry = ByteBuffer.allocate(size);
        entry.put(FORMAT).putLong(memberId).putLong(batchId).putInt(proposals.size());
        for (Proposal proposal : proposals) {
            entry.put(proposal.command().number()).putInt(proposal.payload().length).put(proposal.payload());
        }
        return entry.array();
    }

    /** Applies the operations of an entry that no proposal waits for. */
    static void apply(long term, ByteBuffer entry, OperationHandler handler) {
        checkFormat(entry);
        entry.position(entry.position() + 2 * Long.BYTES);
        for (int left = entry.getInt(); left > 0; left--) {
            applyNext(term, entry, handler);
        }
    }

    /** Applies the operation at the buffer's position, for which no proposal waits, and advances past it. */
    static void applyNext(long term, ByteBuffer entry, OperationHandler handler) {
        Command command = Command.of(entry.get());
        byte[] payload = new byte[entry.getInt()];
        entry.get(payload);
        handler.apply(command, payload, null, term, false);
    }

    /** Checks the format byte of an entry and advances the buffer past it. */
    static void checkFormat(ByteBuffer entry) {
        byte format = entry.get();
        if (format != FORMAT) {
            throw new IllegalStateException("log entry of format " + format + ", this version reads " + FORMAT);
        }
    }
}
