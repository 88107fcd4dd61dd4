/**
 * Background upkeep of a member's data: compaction, defragmentation, the space quota, free disk space and corruption
 * checks.
 */
@NullMarked
package io.myriad.store.server.maintenance;

import org.jspecify.annotations.NullMarked;
