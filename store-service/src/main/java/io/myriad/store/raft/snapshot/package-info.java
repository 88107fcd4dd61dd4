/** Raft snapshots: when they are written, how much of the log they release, and how they reach other members. */
@NullMarked
package io.myriad.store.raft.snapshot;

import org.jspecify.annotations.NullMarked;
