package io.myriad.store.server.options;

import java.time.Duration;

/** How much history automatic compaction keeps. */
public sealed interface AutoCompaction {

    /** Keeps history younger than this. */
    record Periodic(Duration retention) implements AutoCompaction {}

    /** Keeps this many of the newest revisions. */
    record Revisions(long retention) implements AutoCompaction {}
}
