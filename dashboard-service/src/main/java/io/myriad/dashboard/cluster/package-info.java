/**
 * Watches pods, Nodes and workloads, and keeps running totals of them.
 *
 * <p>An object's status decides its state, and Events only add the cause. The totals are current when the watches have
 * caught up. Servers do not mark the end of replayed events, so that is at the server's resource version, or after a
 * second without events.
 */
@NullMarked
package io.myriad.dashboard.cluster;

import org.jspecify.annotations.NullMarked;
