package io.myriad.store.mvcc;

/** Receives the responses of one watch stream. Called only by the watch agent's thread. */
public interface WatchSink {

    /**
     * Whether the client keeps up. When it does not, events stay in the history until {@link WatchAgent.Stream#ready}
     * is called.
     */
    boolean isReady();

    void created(long watchId, long revision);

    /** Reports that a watcher could not be created. */
    void refused(String reason, long revision);

    void cancelled(long watchId, long revision);

    /** Reports that a watcher was canceled because its next revision was compacted. */
    void compacted(long watchId, long compactedRevision, long revision);

    /**
     * Sends a progress notification: all events up to {@code revision} were delivered. A {@code watchId} of -1 applies
     * to the whole stream.
     */
    void progress(long watchId, long revision);

    /**
     * Sends events in revision order. They include all of the watcher's events up to {@code revision}, or up to the
     * last event if that is older.
     */
    void events(Watcher watcher, KeyVersion[] events, int count, long revision);
}
