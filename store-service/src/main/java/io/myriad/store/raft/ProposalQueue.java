package io.myriad.store.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The proposals that wait for a log entry. Small ones overtake large ones, so that the renewal of a Lease does not wait
 * for megabytes of pods. Thread-safe; adding takes no lock, and each proposal is taken once.
 */
final class ProposalQueue {

    /** Maximum payload of a small proposal. The renewal of a node's Lease has less than 1 KiB. */
    static final int SMALL_BYTES = 1280;

    private final int capacity;
    private final ConcurrentLinkedQueue<Proposal> small = new ConcurrentLinkedQueue<>();
    private final ConcurrentLinkedQueue<Proposal> large = new ConcurrentLinkedQueue<>();
    private final AtomicInteger size = new AtomicInteger();
    private final AtomicLong payloadBytes = new AtomicLong();

    /** @param capacity maximum number of waiting proposals; urgent ones are accepted up to twice this number */
    ProposalQueue(int capacity) {
        this.capacity = capacity;
    }

    /** Adds a proposal, unless the queue is full. */
    boolean offer(Proposal proposal) {
        if (size.incrementAndGet() > (proposal.urgent() ? 2 : 1) * capacity) {
            size.decrementAndGet();
            return false;
        }
        payloadBytes.addAndGet(proposal.payload().length);
        (proposal.payload().length <= SMALL_BYTES ? small : large).add(proposal);
        return true;
    }

    /**
     * Removes the proposals for an entry. The oldest small and the oldest large one fit whatever their size, and each
     * kind may use half of the operations, so that neither starves.
     */
    synchronized List<Proposal> take(int maxOperations, long maxBytes) {
        List<Proposal> taken = new ArrayList<>(Math.min(maxOperations, size.get()));
        long bytes = move(small, taken, large.isEmpty() ? maxOperations : Math.ceilDiv(maxOperations, 2), maxBytes);
        bytes += move(large, taken, maxOperations, maxBytes - bytes);
        if (maxBytes - bytes >= SMALL_BYTES) {
            move(small, taken, maxOperations, maxBytes - bytes);
        }
        return taken;
    }

    /** Moves proposals until the list has a number of them, and returns the bytes that they need in an entry. */
    private long move(Queue<Proposal> from, List<Proposal> taken, int maxOperations, long maxBytes) {
        long bytes = 0;
        for (Proposal next; taken.size() < maxOperations && (next = from.peek()) != null;) {
            if (bytes > 0 && bytes + next.payload().length > maxBytes) {
                break;
            }
            from.poll();
            size.decrementAndGet();
            payloadBytes.addAndGet(-next.payload().length);
            taken.add(next);
            bytes += next.payload().length + EntryFormat.OPERATION_OVERHEAD_BYTES;
        }
        return bytes;
    }

    List<Proposal> takeAll() {
        return take(Integer.MAX_VALUE, Long.MAX_VALUE);
    }

    boolean isEmpty() { return small.isEmpty() && large.isEmpty(); }

    int size() {
        return size.get();
    }

    long payloadBytes() {
        return payloadBytes.get();
    }
}
