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

    /** A transfer of a snapshot in progress. */
    @FunctionalInterface
    interface Transfer {
        void ended(boolean success);
    }

    /** This member has started to send a snapshot. */
    default Transfer sendingSnapshot(String member) {
        return _ -> {};
    }

    /** This member has started to receive a snapshot. */
    default Transfer receivingSnapshot(String member) {
        return _ -> {};
    }
}
