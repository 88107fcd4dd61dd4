package io.myriad.store.raft.snapshot;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** Tracks which part of the log the other members still need, and how much may be kept for them. Thread-safe. */
public final class LogRetention {

    /** Maximum size of the log that is kept for other members. */
    static final long MAX_KEPT_BYTES = 4L << 30;
    /** Free disk space that is never used for this purpose. */
    static final long RESERVED_BYTES = 64L << 20;

    private enum Contact {
        RESPONDING,
        ABSENT,
        /** Absent, and entries that it needs are gone. */
        ABANDONED
    }

    private record Peer(long appliedIndex, Contact contact) {}

    private final LongSupplier usableBytes;
    private final Map<Long, Peer> peers = new HashMap<>();

    /** The supplier gives the free disk space, or a negative number if that is unknown. */
    public LogRetention(LongSupplier usableBytes) {
        this.usableBytes = usableBytes;
    }

    /** Sets the IDs of the other members. One that has not responded yet may need the whole log. */
    public synchronized void track(Collection<Long> members) {
        peers.keySet().retainAll(members);
        members.forEach(id -> peers.putIfAbsent(id, new Peer(0, Contact.ABSENT)));
    }

    /** Records the applied index that a member has reported. */
    public synchronized void applied(long member, long index) {
        peers.replace(member, new Peer(index, Contact.RESPONDING));
    }

    /** Records that a member did not respond.  */
    public synchronized void absent(long member) {
        peers.computeIfPresent(member,
                (_, peer) -> peer.contact == Contact.RESPONDING ? new Peer(peer.appliedIndex, Contact.ABSENT) : peer);
    }

    /** Returns the last index that a member has reported, or 0. */
    public synchronized long appliedIndex(long member) {
        Peer known = peers.get(member);
        return known == null ? 0 : known.appliedIndex;
    }

    /** Whether a member has yet to apply an index. */
    synchronized boolean isNeeded(long index) {
        return peers.values().stream().anyMatch(peer -> peer.contact != Contact.ABANDONED && peer.appliedIndex < index);
    }

    /** Whether all members that respond have applied an index. */
    public synchronized boolean isAppliedByResponding(long index) {
        return peers.values().stream()
                .noneMatch(peer -> peer.contact == Contact.RESPONDING && peer.appliedIndex < index);
    }

    /** Keeps nothing more for absent members that have not applied an index, until they respond. */
    synchronized void abandonBefore(long index) {
        peers.replaceAll((_, peer) -> peer.contact == Contact.ABSENT && peer.appliedIndex < index
                ? new Peer(peer.appliedIndex, Contact.ABANDONED)
                : peer);
    }

    /** Returns the limit of the kept log, which leaves twice its own size free. */
    long maxBytes() {
        long usable = usableBytes.getAsLong();
        return usable < 0 ? MAX_KEPT_BYTES : Math.clamp((usable - RESERVED_BYTES) / 2, 0, MAX_KEPT_BYTES);
    }
}
