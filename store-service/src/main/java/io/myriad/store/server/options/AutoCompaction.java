package io.myriad.store.server.options;

import java.time.Duration;

/** How much history automatic compaction keeps. */
public sealed interface AutoCompaction {

    /** Keeps history younger than this. */
    record Periodic(Duration retention) implements AutoCompaction {}

    /** The newest so many revisions. */
    record Revisions(long retention) implements AutoCompaction {}
}
