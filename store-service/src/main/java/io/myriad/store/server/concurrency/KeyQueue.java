package io.myriad.store.server.concurrency;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CancellationException;

import com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

import io.myriad.store.api.Compare;
import io.myriad.store.api.PutRequest;
import io.myriad.store.api.RangeRequest;
import io.myriad.store.api.RangeResponse;
import io.myriad.store.api.RequestOp;
import io.myriad.store.api.ResponseHeader;
import io.myriad.store.api.TxnRequest;
import io.myriad.store.api.TxnResponse;
import io.myriad.store.api.mvcc.KeyValue;
import io.myriad.store.mvcc.KeyRange;

/**
 * A queue of keys, as used by etcd's locks and elections. Each waiting client owns a key under a common prefix, named
 * after its lease; the one with the lowest create revision is at the head. A client watches only the key before its
 * own, so a departure wakes only one.
 *
 * <p>With the prefix {@code jobs/} and leases 10 and 11, the keys are {@code jobs/a} and {@code jobs/b}. When a lease
 * expires, its key is deleted.
 */
final class KeyQueue {

    /** TTL of the lease that is granted for a caller that provides none. */
    static final long LEASE_SECONDS = 60;

    private final LocalClient calls;
    private final ByteString prefix;

    /** An entry in the queue: its key, its create revision, and the response of the transaction that created it. */
    record Entry(ByteString key, long createRevision, TxnResponse taken) {}

    /** @param name of the lock or election */
    KeyQueue(LocalClient calls, ByteString name) {
        this.calls = calls;
        this.prefix = prefixOf(name);
    }

    private static ByteString prefixOf(ByteString name) {
        return name.concat(ByteString.copyFrom("/", StandardCharsets.US_ASCII));
    }

    /** Returns the queue key of a lease. */
    ByteString key(long lease) {
        return prefix.concat(ByteString.copyFrom(
                lease < 0 ? "-" + Long.toHexString(-lease) : Long.toHexString(lease), StandardCharsets.US_ASCII));
    }

    /**
     * Enqueues a key for the lease, or finds its existing one. The transaction's second response is the head of the
     * queue.
     */
    Entry enter(long lease, ByteString value) {
        ByteString key = key(lease);
        RequestOp head = RequestOp.newBuilder().setRequestRange(head()).build();
        // Do not cancel this transaction: its outcome must be known so that the key can be deleted again.
        TxnResponse taken = calls.uncancelled().txn(TxnRequest.newBuilder().addCompare(createdAt(key, 0))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease)))
                .addSuccess(head)
                .addFailure(RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key)))
                .addFailure(head).build());
        long created = taken.getSucceeded()
                ? taken.getHeader().getRevision()
                : taken.getResponses(0).getResponseRange().getKvs(0).getCreateRevision();
        Entry entry = new Entry(key, created, taken);
        if (calls.isCancelled() && taken.getSucceeded()) {
            throw leave(entry, new CancellationException());
        }
        return entry;
    }

    /**
     * Deletes a queue entry, even if the client has disconnected, and returns {@code reason} for the caller to throw.
     */
    RuntimeException leave(Entry entry, RuntimeException reason) {
        try {
            calls.uncancelled().delete(entry.key);
        } catch (RuntimeException e) {
            reason.addSuppressed(e);
        }
        return reason;
    }

    /** Whether an entry was at the head of the queue when it was enqueued. */
    static boolean wasHead(Entry entry) {
        RangeResponse head = entry.taken.getResponses(1).getResponseRange();
        return head.getKvsCount() == 0 || head.getKvs(0).getCreateRevision() == entry.createRevision;
    }

    /** Waits until an entry is at the head of the queue. */
    ResponseHeader awaitHead(Entry entry) {
        while (true) {
            RangeResponse before = calls.range(whole().setSortOrder(RangeRequest.SortOrder.DESCEND)
                    .setSortTarget(RangeRequest.SortTarget.CREATE).setLimit(1)
                    .setMaxCreateRevision(entry.createRevision - 1).build());
            if (before.getKvsCount() == 0) {
                return before.getHeader();
            }
            KeyValue next = before.getKvs(0);
            try (KeyWatch watch = calls.watch(KeyRange.single(next.getKey().toByteArray()),
                    before.getHeader().getRevision() + 1)) {
                KeyWatch.Change change;
                do {
                    // Wait for a delete; a put does not change the predecessor's position.
                    change = watch.next();
                } while (change != null && !change.version().isTombstone());
            }
        }
    }

    /**
     * Waits for the first key in a queue that was empty at a revision, and returns its event; null if that history was
     * compacted.
     */
    KeyWatch.@Nullable Change awaitFirst(long revision) {
        try (KeyWatch watch = calls.watch(
                KeyRange.ofRequest(prefix.toByteArray(), whole().getRangeEnd().toByteArray()), revision + 1)) {
            while (true) {
                KeyWatch.Change change = watch.next();
                if (change == null || !change.version().isTombstone()) {
                    return change;
                }
            }
        }
    }

    /** Returns the range request for the key at the head of the queue. */
    RangeRequest head() {
        return whole().setSortOrder(RangeRequest.SortOrder.ASCEND).setSortTarget(RangeRequest.SortTarget.CREATE)
                .setLimit(1).build();
    }

    private RangeRequest.Builder whole() {
        // The prefix ends with '/', so its range end has the next character, '0'.
        ByteString end = prefix.substring(0, prefix.size() - 1)
                .concat(ByteString.copyFrom("0", StandardCharsets.US_ASCII));
        return RangeRequest.newBuilder().setKey(prefix).setRangeEnd(end);
    }

    /** Returns a comparison of a key's create revision; 0 means that the key does not exist. */
    static Compare createdAt(ByteString key, long revision) {
        return Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.CREATE)
                .setResult(Compare.CompareResult.EQUAL).setCreateRevision(revision).build();
    }
}
