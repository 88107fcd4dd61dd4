package io.myriad.store.server.options;

import java.time.Duration;

/** The retention policy of auto-compaction. */
public sealed interface AutoCompaction {

    /** Periodic mode: keeps the history of the given duration. */
    record Periodic(Duration retention) implements AutoCompaction {}

    /** Keeps this many of the newest revisions. */
    record Revisions(long retention) implements AutoCompaction {}
}
