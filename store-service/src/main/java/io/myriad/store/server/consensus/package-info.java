/**
 * Operations on the Raft group: requests to the leader and other peers, linearizable reads, leadership transfer and
 * log truncation.
 */
@NullMarked
package io.myriad.store.server.consensus;

import org.jspecify.annotations.NullMarked;
