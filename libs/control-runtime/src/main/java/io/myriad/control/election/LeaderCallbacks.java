package io.myriad.control.election;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * What to do when this replica becomes the leader or stops being it. Called on the elector's thread, so it must return
 * quickly.
 */
public interface LeaderCallbacks {
    /**
     * We lead: start the workers.
     *
     * @param term grows with each change of leader
     * @param written the newest resourceVersion that the leader before wrote, by resource, if it handed over to us
     */
    void startLeading(int term, Map<String, Long> written);

    /**
     * We shall not lead any longer: stop the workers. The lease is kept renewed until the future completes, and released
     * only then, unless it is lost already. A future that fails says that a write may still be carried out: then the lease
     * is left to expire.
     */
    CompletableFuture<Void> stopLeading();

    /** What {@link #startLeading} of the next leader gets; asked when the workers are gone. */
    default Map<String, Long> written() {
        return Map.of();
    }

    /** Somebody leads, perhaps we. */
    default void leaderChanged(String identity) {}
}
