package io.myriad.store.raft;

/** Receives measurements of the traffic to other members, identified by hexadecimal ID. Must not block. */
public interface PeerObserver {
    /** Ignores all measurements. */
    PeerObserver NONE = new PeerObserver() {
        @Override
        public void roundTrip(String member, long nanos) {}

        @Override
        public void sendFailed(String member) {}
    };

    /** A member has answered a request that takes no work, so the duration is that of the network and event loops. */
    void roundTrip(String member, long nanos);

    /** A request to a member found no connection, lost it, or timed out. */
    void sendFailed(String member);
}
