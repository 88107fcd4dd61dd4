package io.myriad.apiserver.storage;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps the common bytes of Events once: each is a delta against the first Event with the same reason. The bases are
 * small, few and permanent, so an Event never retains more than its own size. Thread-safe.
 */
public final class EventBases {
    /** The size of the largest Event that is shared in this way. */
    public static final int MAX_BYTES = 2 << 10;
    /** Events with further reasons stay whole. */
    static final int MAX_REASONS = 1_024;
    /** A delta must save this fraction of the bytes after the head, or reassembling it would not be worth the time. */
    private static final int SAVING_DIVISOR = 4;

    private final Indexer indexer;
    private final Map<String, byte[]> byReason = new HashMap<>();
    private final DeltaEncoder encoder = new DeltaEncoder();

    /** Creates bases for the Events whose field {@code reason} this indexer reads. */
    public EventBases(Indexer indexer) {
        this.indexer = indexer;
    }

    /** Returns an object with the content of a well-formed protobuf Event of at most {@link #MAX_BYTES}. */
    public CachedObject share(CachedObject event) {
        int headLength = ProtobufMetadata.headLength(event);
        return headLength == 0 ? event : share(event, headLength, indexer.field(event, "reason"));
    }

    private synchronized CachedObject share(CachedObject event, int headLength, String reason) {
        byte[] bytes = event.bytes();
        byte[] base = byReason.computeIfAbsent(reason,
                _ -> byReason.size() < MAX_REASONS ? Arrays.copyOfRange(bytes, headLength, bytes.length) : null);
        if (base == null) {
            return event;
        }
        int length = bytes.length - headLength;
        byte[] delta = encoder.encode(bytes, headLength, base, length - length / SAVING_DIVISOR);
        return delta == null ? event : new DeltaObject(event, delta, headLength, base);
    }
}
