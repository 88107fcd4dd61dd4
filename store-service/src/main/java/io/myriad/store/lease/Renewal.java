package io.myriad.store.lease;

/** The outcome of a lease renewal. */
public sealed interface Renewal {

    /** The lease has its full TTL again. */
    record Renewed() implements Renewal {
        static final Renewed INSTANCE = new Renewed();
    }

    /** The lease does not exist or has expired. */
    record Gone() implements Renewal {
        static final Gone INSTANCE = new Gone();
    }

    /** This member is not the leader and cannot renew leases. */
    record NotLeading() implements Renewal {
        static final NotLeading INSTANCE = new NotLeading();
    }

    /**
     * The lease has its full TTL here, but another leader would give it only its checkpointed TTL. The renewal must not
     * be acknowledged before the checkpoint is reset.
     *
     * @param checkpoint sequence number of the checkpoint to reset
     * @param term the Raft term in which it must be reset
     */
    record Checkpointed(long checkpoint, long term) implements Renewal {}
}
