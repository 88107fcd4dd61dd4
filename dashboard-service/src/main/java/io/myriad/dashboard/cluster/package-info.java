/** Watches pods, Nodes and workloads, and keeps running totals of them. */
@NullMarked
package io.myriad.dashboard.cluster;

import org.jspecify.annotations.NullMarked;
