package io.myriad.store.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The proposals that wait for a log entry. Thread-safe; adding takes no lock, and each proposal is taken once. */
final class ProposalQueue {

    private final int capacity;
    private final ConcurrentLinkedQueue<Proposal> proposals = new ConcurrentLinkedQueue<>();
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
        proposals.add(proposal);
        return true;
    }

    /** Removes the oldest proposals that fit into an entry. The first one fits whatever its size. */
    synchronized List<Proposal> take(int maxOperations, long maxBytes) {
        List<Proposal> taken = new ArrayList<>(Math.min(maxOperations, size.get()));
        long bytes = 0;
        for (Proposal next; taken.size() < maxOperations && (next = proposals.peek()) != null;) {
            if (!taken.isEmpty() && bytes + next.payload().length > maxBytes) {
                break;
            }
            proposals.poll();
            size.decrementAndGet();
            payloadBytes.addAndGet(-next.payload().length);
            taken.add(next);
            bytes += next.payload().length + EntryFormat.OPERATION_OVERHEAD_BYTES;
        }
        return taken;
    }

    List<Proposal> takeAll() {
        return take(Integer.MAX_VALUE, Long.MAX_VALUE);
    }

    boolean isEmpty() { return proposals.isEmpty(); }

    int size() {
        return size.get();
    }

    long payloadBytes() {
        return payloadBytes.get();
    }
}
