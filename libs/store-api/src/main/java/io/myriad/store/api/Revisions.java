package io.myriad.store.api;

/** Rules for revisions that both the store and its clients apply. */
public final class Revisions {
    /**
     * A restored or recovered store continues this far above every known revision, so that no client can resume a
     * watch. It also covers the writes that were lost: a week at 1,500 per second.
     */
    public static final long GAP = 1_000_000_000L;

    private Revisions() {}
}
