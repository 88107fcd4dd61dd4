package io.myriad.test;

/** An injected fault. It ends at the latest with the namespace or cluster that created it. */
public interface Fault extends AutoCloseable {
    /** Ends the fault. Does nothing if it has ended already. */
    @Override
    void close();
}
