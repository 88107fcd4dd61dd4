package io.myriad.store.server.consensus;

import io.myriad.store.raft.PeerTransport;

/** The types of requests that members send to each other. The numbers are part of the peer protocol. */
public final class PeerRequests {
    /** Renews leases at the leader. */
    public static final byte RENEW = 2;
    /** Asks the leader for the remaining time of a lease. */
    public static final byte TIME_TO_LIVE = 3;
    /** Asks for the list of members. */
    public static final byte MEMBERS = PeerTransport.MEMBERS;
    /** Asks whether a member was removed. */
    public static final byte REMOVED = PeerTransport.REMOVED;
    /** Asks for the applied index. A member that is stopping gives an empty response. */
    public static final byte APPLIED = 6;
    /** Forwards a membership change to the leader. */
    public static final byte CHANGE = 7;
    /** Asks for the checksum of the keys up to a revision. */
    public static final byte CHECKSUM = 8;
    /** Asks for the format of the data directory, or raises it. A member of version 0.6.0 gives an empty response. */
    public static final byte FORMAT = 11;

    private PeerRequests() {}
}
