package io.myriad.apiserver.cache;

import java.util.Arrays;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The watches that select the same value, such as one node name, with the sequence numbers of recent matching events.
 * An event wakes only the cursors of its topics, and a cursor finds its next event here instead of skipping all others,
 * so 10,000 per-node pod watches cost nothing while pods of other nodes change.
 *
 * <p>The log is short. A cursor that has fallen behind it, or is older than the topic, searches the history by
 * {@link Fingerprint} until the log covers its position. Only the writer appends; each log is immutable and published
 * before the snapshot whose events it refers to.
 */
final class Topic {
    /** The maximum number of events in the log of a topic. */
    static final int LOG_LENGTH = 64;

    /** The attribute by which a topic selects objects. */
    enum Attribute {
        NAMESPACE, NAME, OBJECT, FIELD
    }

    /** Identifies a topic by attribute and value. The value is {@code namespace/name} for a single object. */
    record Key(Attribute attribute, String value) {}

    /**
     * @param coveredFrom the sequence number from which {@code sequences} contains every event of the topic
     * @param sequences event sequence numbers, ascending
     */
    private record Log(long coveredFrom, long[] sequences) {}

    private static final long[] NONE = {};

    private final Key key;
    private final CopyOnWriteArrayList<CacheCursor> cursors = new CopyOnWriteArrayList<>();
    private volatile Log log = new Log(Long.MAX_VALUE, NONE);
    /** The sequence numbers of the current, unpublished batch. Writer only. */
    private long[] batch = NONE;
    private int batchSize;

    Topic(Key key) {
        this.key = key;
    }

    Key key() {
        return key;
    }

    CopyOnWriteArrayList<CacheCursor> cursors() {
        return cursors;
    }

    /** Resets the log, which is complete from this sequence number on. */
    void coverFrom(long sequence) {
        log = new Log(sequence, NONE);
    }

    /** Adds an event to the current batch. Returns whether it is the first one in the batch. */
    boolean append(long sequence) {
        if (batchSize > 0 && batch[batchSize - 1] == sequence) {
            return false;
        }
        if (batchSize == batch.length) {
            batch = Arrays.copyOf(batch, Math.max(4, 2 * batchSize));
        }
        batch[batchSize++] = sequence;
        return batchSize == 1;
    }

    /** Discards the events of the unpublished batch. */
    void discard() {
        batchSize = 0;
    }

    /** Makes the batch's events visible. */
    void publish() {
        long[] before = log.sequences;
        int total = before.length + batchSize;
        int dropped = Math.max(0, total - LOG_LENGTH);
        long coveredFrom = log.coveredFrom;
        if (dropped > 0) {
            coveredFrom = 1 + (dropped <= before.length ? before[dropped - 1] : batch[dropped - before.length - 1]);
        }
        long[] after = new long[total - dropped];
        int kept = Math.max(0, before.length - dropped);
        System.arraycopy(before, before.length - kept, after, 0, kept);
        System.arraycopy(batch, batchSize - (after.length - kept), after, kept, after.length - kept);
        batchSize = 0;
        if (batch.length > LOG_LENGTH) {
            batch = NONE;
        }
        log = new Log(coveredFrom, after);
    }

    /**
     * Returns the sequence number of the next event for a cursor to examine; past the last published event if there is
     * none.
     *
     * @param position the sequence number of the last event that the cursor examined
     */
    long next(long position) {
        Log current = log;
        if (position + 1 < current.coveredFrom) {
            return position + 1;
        }
        int at = Arrays.binarySearch(current.sequences, position + 1);
        int index = at >= 0 ? at : -at - 1;
        return index < current.sequences.length ? current.sequences[index] : Long.MAX_VALUE;
    }
}
