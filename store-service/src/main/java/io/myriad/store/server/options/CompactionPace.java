package io.myriad.store.server.options;

import java.util.concurrent.TimeUnit;

/**
 * How fast compacted versions are removed.
 *
 * @param batchVersions versions per batch, during which no entries are applied
 * @param restNanos pause after each batch
 */
public record CompactionPace(int batchVersions, long restNanos) {

    /** etcd's defaults. */
    public static final CompactionPace STANDARD = new CompactionPace(1000, TimeUnit.MILLISECONDS.toNanos(10));
}
